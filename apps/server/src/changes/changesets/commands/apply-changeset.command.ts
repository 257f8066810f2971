// All versions of `changeset.apply`. Versions 1, 2 and 4 apply a changeset, 3 and 5 expire a temporary change, and 7
// restores last good values. Old versions stay, because logs contain them. `since` is a different number: the cluster
// version that a command needs. Until the cluster reaches it, the command in `before` is proposed instead.
import { type IntentFields, itemFieldsOf } from '../../../content/write-gate/change-intent.rules';
import { recordEmergencyWrite } from '../../../content/write-gate/emergency-writes.rules';
import type { AuthorizedContext } from '../../../content/write-gate/enforce-protection.rules';
import { bundleConfigEvents } from '../../../content/configs/bundle-events.rules';
import { defineCommand, theSystem } from '../../../storage/consensus/command';
import type { WritableState } from '../../../storage/consensus/state/transaction';
import { checkProjectRole } from '../../../access/projects/projects.permissions';
import { anyUser } from '../../../access/users/users.permissions';
import type { AppliedChangeset, AppliedItem, ApplyChangeset } from '../changeset-payload';
import {
  appendSummaryHash,
  type ChangesetItem,
  commandByOperation,
  enforceItemCopyLimits,
  hashChangeset,
  hashProjectIds,
  isNoOpItem,
  lastVersionOf,
  projectsOf,
  qualifiedKeyOf,
  renumberBaseVersion,
  requireBaseItemWrites,
  requireExpectedVersion,
  requireRoleForOperation,
} from '../changeset.rules';
import { changesetItems, changesets, rejectedChangesets } from '../tables/changesets.table';
import { tryEach } from '../item-errors';
import {
  authorizeChangeset,
  closeTemporaryChange,
  closeIfUndoneLegacy,
  requireExpired,
  closeIfUndone,
  recordExpiry,
} from '../publication.rules';
import { releaseOwnership } from '../../../content/write-gate/value-ownership.rules';
import { changeRequests } from '../../../content/pending-changes/change-request.table';
import { enforceServedSize } from '../../../content/configs/copies/served-size.rules';
import { enforceComparisonLimit } from '../../../content/configs/comparison-limit.rules';

/**
 * Applies all items atomically, each under the rules of its single-config command: role, precondition and schema
 * versions. Every item creates a version, even a no-op.
 */
export const applyChangesetV1 = defineCommand<ApplyChangeset, AppliedChangeset>({
  type: 'changeset.apply',
  version: 1,
  since: 2,
  requires: anyUser,
  allowsApiTokens: true,
  admit(state, { changesetId, items, undo }) {
    if (!undo) enforceServedSize(state, items);
    const isTemporary = (id: string | null): boolean => Boolean(id && state.of(changeRequests).get(id)?.until);
    if (!undo) enforceComparisonLimit(state, items, isTemporary(changesetId) ? 'temporary' : 'ordinary');
    // Undoing a temporary change, as its expiry does, must always be possible.
    else if (!isTemporary(undo.changesetId)) enforceComparisonLimit(state, items, 'undo');
  },
  isExemptFromBudget: ({ undo, items }) =>
    undo !== undefined || items.every(({ operation }) => operation === 'rollback'),
  apply: (state, payload, context) => applyAll(state, payload, context, applyItem),
  /** The record has no project ID, because members of one project must not learn about the others. */
  audit: ({ changesetId: id, title, note, reverts, items }, result) => {
    const description = `apply changeset ${JSON.stringify(title)}${note === null ? '' : `: ${note}`}`;
    const hash = result?.items
      ? hashChangeset({ id, title, note, reverts }, result.items)
      : hashProjectIds(projectsOf(items));
    return { subject: { type: 'changeset', id }, summary: appendSummaryHash(description, hash) };
  },
  /** Stores one row per project, so that the rejection appears in each project's audit log. */
  recordRejection(state, { items }, { index }) {
    for (const projectId of projectsOf(items)) state.append(rejectedChangesets, { index, projectId });
  },
  trimResult: ({ id, index }) => ({ id, index }),
});

/** Like version 1, but no-op items keep their version. Also publishes change requests and emergency changes. */
export const applyChangesetV2 = defineCommand<ApplyChangeset, AppliedChangeset>({
  ...applyChangesetV1,
  version: 2,
  since: 3,
  apply(state, payload, context) {
    const authorization = authorizeChangeset(state, payload, context, { ownership: 'wholeConfigs' });
    const applied = applyAll(state, payload, authorization.context, applyUnlessNoOp);
    authorization.afterWrite?.(applied.items ?? []);
    closeIfUndoneLegacy(state, payload.reverts, context);
    return applied;
  },
  audit(payload, result) {
    const { request, emergency } = payload;
    const record = applyChangesetV1.audit(payload, result);
    const summary = request ? `publish request: ${record.summary}` : record.summary;
    return { ...record, summary: emergency === undefined ? summary : `in an emergency (${emergency}): ${summary}` };
  },
});

/** Like version 2, but with patches and undos, and a temporary change expires value by value, not as whole configs. */
export const applyChangeset = defineCommand<ApplyChangeset, AppliedChangeset>({
  ...applyChangesetV2,
  version: 4,
  since: 4,
  apply(state, payload, context) {
    const authorization = authorizeChangeset(state, payload, context, { ownership: 'values' });
    // An environment's item may refer to the version that another item is about to create in the base project.
    tryEach(payload.items, (item) => requireBaseItemWrites(state, item, payload.items));
    const items = payload.items.map((item) => renumberBaseVersion(state, item, payload.items));
    const applied = applyAll(state, { ...payload, items }, authorization.context, applyUnlessNoOp);
    authorization.afterWrite?.(applied.items ?? []);
    // Keeps scheduled changes from overwriting an emergency fix. The write gate would miss the no-op items.
    if (payload.emergency !== undefined) for (const item of payload.items) recordEmergencyWrite(state, item, context);
    if (payload.undo) closeIfUndone(state, payload.undo, context);
    return applied;
  },
  /** If a patch loses a race against another write, its retry gets priority on these configs. */
  contendsFor: ({ items }) => items.filter((item) => item.operation === 'update' && item.isPatch).map(qualifiedKeyOf),
});

/** Like version 4, but every item has `lastGoodUntil`, with which it may skip required stages. */
export const restoreLastGood = defineCommand<ApplyChangeset, AppliedChangeset>({
  ...applyChangeset,
  version: 7,
  since: 10,
  admit: (state, { items }) => enforceComparisonLimit(state, items, 'undo'),
  isExemptFromBudget: () => true,
  audit(payload, result) {
    const record = applyChangeset.audit(payload, result);
    return { ...record, summary: `restore the last good values without stages: ${record.summary}` };
  },
});

export interface ExpireChanges extends ApplyChangeset {
  /** The ID of the change request that has expired. */
  readonly ends: string;
  /** The keys of the configs that were not fully reverted, because they were modified after publishing. */
  readonly kept: readonly string[];
}

/** Reverts an expired temporary change. Runs as the system, because the author may have left. */
export const expireChangesV3 = defineCommand<ExpireChanges, AppliedChangeset>({
  ...applyChangesetV1,
  version: 3,
  since: 3,
  requires: theSystem,
  apply(state, payload, context) {
    const changeRequest = requireExpired(state, payload.ends, context);
    const applied = applyAll(state, payload, { ...context, authorization: 'expiry' }, applyUnlessNoOp);
    closeTemporaryChange(state, changeRequest, payload.kept, context);
    return applied;
  },
});

export interface ExpireValues extends ExpireChanges {
  /** Why some values could not be restored. */
  readonly failure: string | null;
  /** Configs that stop being temporary without a write, because nothing in them is left to restore. */
  readonly released: readonly { readonly projectId: string; readonly key: string }[];
}

/** Like version 3, but the change request stays active while it has values that could not be restored. */
export const expireChanges = defineCommand<ExpireValues, AppliedChangeset>({
  ...applyChangesetV1,
  version: 5,
  since: 4,
  requires: theSystem,
  apply(state, payload, context) {
    const changeRequest = requireExpired(state, payload.ends, context);
    const applied = applyAll(state, payload, { ...context, authorization: 'expiry' }, applyUnlessNoOp);
    for (const config of payload.released) releaseOwnership(state, config, changeRequest.id);
    recordExpiry(state, changeRequest, payload, context);
    return applied;
  },
});

type ItemApplier = typeof applyItem;

export const applyUnlessNoOp: ItemApplier = (state, item, intent, context) => {
  if (!isNoOpItem(state, item)) return applyItem(state, item, intent, context);
  const { projectId, key, operation } = item;
  const version = lastVersionOf(state, item);
  return { projectId, key, operation, version, previousVersion: version };
};

/** Checks the roles and versions of all items, writes the items, and emits one event per project. */
export function applyAll(
  state: WritableState,
  changeset: ApplyChangeset,
  context: AuthorizedContext,
  apply: ItemApplier,
): AppliedChangeset {
  const { changesetId: id, title, note, reverts, reads: sourceProjectIds = [], items, undo } = changeset;
  const { index, at, actorId } = context;
  const intent = itemFieldsOf(changeset);
  for (const projectId of sourceProjectIds) checkProjectRole(state, context, { projectId }, 'viewer');
  // For an expiry or a rollout, the roles were checked when the change was published or the rollout started.
  if (context.authorization !== 'expiry' && context.authorization !== 'rollout')
    tryEach(items, (item) => requireRoleForOperation(state, context, item));
  tryEach(items, (item) => requireExpectedVersion(state, item));
  enforceItemCopyLimits(state, items);
  const applied: AppliedItem[] = [];
  bundleConfigEvents(state, (bundling) =>
    tryEach(items, (item, position) => {
      const appliedItem = apply(bundling, item, intent, context);
      applied.push(appliedItem);
      state.append(changesetItems, { index, place: position, ...appliedItem });
    }),
  );
  const undone = undo && { undoesIndex: undo.index, completesUndo: undo.isComplete };
  state.append(changesets, { index, id, title, note, reverts, ...undone, createdAt: at, createdBy: actorId });
  return { id, index, at, items: applied };
}

function applyItem(
  state: WritableState,
  item: ChangesetItem,
  intent: IntentFields,
  context: AuthorizedContext,
): AppliedItem {
  const { projectId, key, operation } = item;
  const lastVersion = lastVersionOf(state, item);
  // `Object.assign` avoids the new V8 hidden class that a spread would create for every item.
  const command = Object.assign({}, item, intent);
  const { version } = commandByOperation[operation].apply(state, command as never, context);
  return { projectId, key, operation, version, previousVersion: operation === 'create' ? null : lastVersion };
}
