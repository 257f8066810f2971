import type { AgreedContext } from '../../approvals/agreed-changes.rules';
import type { ConfigEvent } from '../../configs/config.events';
import { configsChanged } from '../../configs/config.events';
import { defineCommand, theSystem } from '../../consensus/command';
import type { WritableState } from '../../consensus/state/transaction';
import { checkProjectRole } from '../../projects/projects.permissions';
import { anyUser } from '../../users/users.permissions';
import type { AppliedChangeset, AppliedItem, ApplyChangeset } from '../changeset-payload';
import type { ChangesetItem } from '../changeset.rules';
import {
  changesNothing,
  commandOf,
  hashOfProjects,
  hashOfRows,
  holdLastVersion,
  lastVersionOf,
  projectsOf,
  sealSummary,
} from '../changeset.rules';
import { changesetItems, changesets, refusedChangesets } from '../changesets.table';
import { agreementOn, closeEnded, closeUndone, requireOver } from '../publication.rules';
import { tryEach } from '../refused-items';

/**
 * Applies all items atomically, each under the rules of its single-config command: role, precondition and schema
 * versions. Every item creates a version, even a no-op.
 */
export const applyEachItem = defineCommand<ApplyChangeset, AppliedChangeset>({
  type: 'changeset.apply',
  version: 1,
  since: 2,
  requires: anyUser,
  isForPrograms: true,
  apply: (state, payload, context) => applyAll(state, payload, context, applyItem),
  /** The record has no project ID, because members of one project must not learn about the others. */
  audit: ({ changesetId: id, title, note, reverts, items }, result) => {
    const what = `apply changeset ${JSON.stringify(title)}${note === null ? '' : `: ${note}`}`;
    const hash = result?.items
      ? hashOfRows({ id, title, note, reverts }, result.items)
      : hashOfProjects(projectsOf(items));
    return { subject: { type: 'changeset', id }, summary: sealSummary(what, hash) };
  },
  /** These rows link the record to each project's audit log. */
  noteRefusal(state, { items }, { index }) {
    for (const projectId of projectsOf(items)) state.append(refusedChangesets, { index, projectId });
  },
  keep: ({ id, index }) => ({ id, index }),
});

/**
 * Like version 1, but no-op items keep their version. Also supports publishing change requests and emergency changes.
 */
export const applyChangeset = defineCommand<ApplyChangeset, AppliedChangeset>({
  ...applyEachItem,
  version: 2,
  since: 3,
  before: { command: applyEachItem, payload: (payload) => payload },
  apply(state, payload, context) {
    const agreement = agreementOn(state, payload, context);
    const applied = applyAll(state, payload, agreement.context, applyChangedItem);
    agreement.close?.(applied.items ?? []);
    closeUndone(state, payload.reverts, context);
    return applied;
  },
  audit(payload, result) {
    const { request, emergency } = payload;
    const record = applyEachItem.audit(payload, result);
    const marked = request ? `publish request: ${record.summary}` : record.summary;
    return { ...record, summary: emergency === undefined ? marked : `in an emergency (${emergency}): ${marked}` };
  },
});

export interface EndChanges extends ApplyChangeset {
  /** The ID of the change request that has expired. */
  readonly ends: string;
  /** Values that are left in place because they were modified after publishing. */
  readonly kept: readonly string[];
}

/** Reverts an expired temporary change. Runs as the system, because the author may have left. */
export const endChanges = defineCommand<EndChanges, AppliedChangeset>({
  ...applyEachItem,
  version: 3,
  since: 3,
  requires: theSystem,
  apply(state, payload, context) {
    const request = requireOver(state, payload.ends, context);
    const applied = applyAll(state, payload, { ...context, agreedBy: 'end' }, applyChangedItem);
    closeEnded(state, request, payload.kept, context);
    return applied;
  },
});

const applyChangedItem: typeof applyItem = (state, item, note, context) => {
  if (!changesNothing(state, item)) return applyItem(state, item, note, context);
  const { projectId, key, operation } = item;
  const version = lastVersionOf(state, item);
  return { projectId, key, operation, version, previousVersion: version };
};

function applyAll(
  state: WritableState,
  { changesetId, title, note, reverts, reads = [], items }: ApplyChangeset,
  context: AgreedContext,
  apply: typeof applyItem,
): AppliedChangeset {
  const { index, at, actorId } = context;
  for (const projectId of reads) checkProjectRole(state, context, { projectId }, 'viewer');
  if (context.agreedBy !== 'end')
    tryEach(items, (item) =>
      checkProjectRole(state, context, { ...item }, commandOf[item.operation].requires.argument),
    );
  tryEach(items, (item) => holdLastVersion(state, item));
  const changes = new Map<string, ConfigEvent[]>();
  const applied: AppliedItem[] = [];
  tryEach(items, (item, place) => {
    const told = changes.get(item.projectId) ?? [];
    changes.set(item.projectId, told);
    applied.push(apply(telling(state, told), item, note, context));
    state.append(changesetItems, { index, place, ...(applied.at(-1) as AppliedItem) });
  });
  state.append(changesets, { index, id: changesetId, title, note, reverts, createdAt: at, createdBy: actorId });
  for (const [projectId, told] of changes)
    if (told.length > 0) state.emit(configsChanged({ projectId, changes: told }));
  return { id: changesetId, index, at, items: applied };
}

function applyItem(
  state: WritableState,
  item: ChangesetItem,
  note: string | null,
  context: AgreedContext,
): AppliedItem {
  const { projectId, key, operation } = item;
  const before = lastVersionOf(state, item);
  // With a spread followed by a property, V8 would create a new hidden class for every item.
  const command = Object.assign({}, item, { note });
  const { version } = commandOf[operation].apply(state, command as never, context);
  return { projectId, key, operation, version, previousVersion: operation === 'create' ? null : before };
}

/** Wraps the state to collect the events of single-config commands, which are then emitted as one event. */
const telling = (state: WritableState, told: ConfigEvent[]): WritableState => ({
  clusterVersion: state.clusterVersion,
  of: (table) => state.of(table),
  withDeleted: (table) => state.withDeleted(table),
  deleteSomeOf: (table, ...key) => state.deleteSomeOf(table, ...key),
  endWith: (table, ...key) => state.endWith(table, ...key),
  append: (history, row) => state.append(history, row),
  emit: (event) => void told.push(event as ConfigEvent),
  raiseClusterVersion: (version) => state.raiseClusterVersion(version),
});
