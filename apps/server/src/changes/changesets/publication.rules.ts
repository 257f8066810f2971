// Publishes and closes a change request as changesets are applied:
// 1. `authorizeChangeset` checks the change request (or the emergency) before the items are written.
// 2. `recordPublished` closes the change request, except for a temporary change, which stays active as 'published'.
// 3. A temporary change closes when it expires (`recordExpiry`) or is undone early (`closeIfUndone`).
// A temporary change owns single values. With legacy commands it owns whole configs, listed in `temporaryChanges`.
// Messages are stored in the replicated state, so their wording is frozen.
import { createHash } from 'node:crypto';
import { optionsOf, optionsToHash, type RequestOptions } from '../../content/write-gate/change-intent.rules';
import type { ChangeRequestEntity } from '../../content/pending-changes/change-request.entity';
import {
  approvalShortfallOf,
  closeChangeRequest,
  deletedProjectProblem,
  hasLostProject,
  hasRequiredRoles,
  recordEvent,
  requiredRolesOf,
  requireChangeRequest,
  setTimer,
} from '../../content/write-gate/change-request.rules';
import { changeRequests, temporaryChanges } from '../../content/pending-changes/change-request.table';
import { type AuthorizedContext, recordEmergency } from '../../content/write-gate/enforce-protection.rules';
import { configsOwnedBy } from '../../content/write-gate/temporary-values.rules';
import { findEmergencyRejection, writeRulesOf } from '../../content/write-gate/write-policy.rules';
import { reject } from '../../common/problems/rejected';
import type { ApplyContext } from '../../storage/consensus/command';
import type { StateView } from '../../storage/consensus/state/state';
import type { WritableState } from '../../storage/consensus/state/transaction';
import { tokens } from '../../access/tokens/tokens.table';
import { isSuspended } from '../../access/users/suspension.rules';
import type { AppliedItem, ApplyChangeset, UndoneChange } from './changeset-payload';
import { type ChangesetItem, projectsOf } from './changeset.rules';
import { releaseOwnership } from '../../content/write-gate/value-ownership.rules';

/** A scheduled change that is later than this is not published automatically. */
export const maxPublishDelayMs = 15 * 60_000;

/** Each kind of item without `closure`, its schema versions, which may change while the change request is open. */
type RequestedItem<Item = ChangesetItem> = Item extends unknown ? Omit<Item, 'closure'> : never;

export interface RequestedChange extends Pick<ApplyChangeset, 'title' | 'note'>, RequestOptions {
  readonly publishAt: string | null;
  readonly until: string | null;
  readonly items: readonly RequestedItem[];
}

/** Hashes everything that an approval covers. Any edit changes the hash and so invalidates the approvals. */
export function hashChangeRequest({ title, note, publishAt, until, items, ...options }: RequestedChange): string {
  const hasher = createHash('sha256').update(JSON.stringify([title, note, publishAt, until]));
  hasher.update(optionsToHash(options));
  for (const item of items) {
    // For a patch, reviewers approve the operations and the replaced values (`guards`), not the resulting content.
    if (item.operation === 'update' && item.patch !== undefined) {
      hasher.update(JSON.stringify([item.projectId, item.key, 'patch', item.schemaId, item.patch, item.guards]));
      continue;
    }
    // An omitted `baseVersion` keeps the current one, so it must hash differently from null.
    const { projectId, key, operation, expectedVersion, baseVersion = 'kept' } = item;
    const { schemaId = null, content = null } = 'content' in item ? item : {};
    const targetVersion = ('targetVersion' in item && item.targetVersion) || null;
    const fields = [projectId, key, operation, schemaId, expectedVersion ?? 0, targetVersion, baseVersion];
    hasher.update(JSON.stringify([...fields, content?.length ?? null])).update(content ?? '');
  }
  return hasher.digest('hex');
}

interface Authorization {
  readonly context: AuthorizedContext;
  /** Called after all items are written. */
  readonly afterWrite?: (applied: readonly AppliedItem[]) => void;
}

/** Returns the context for the write gate. Rejects if the change request or the emergency may not proceed. */
export function authorizeChangeset(
  state: WritableState,
  changeset: ApplyChangeset,
  context: ApplyContext,
  { ownership }: { readonly ownership: 'values' | 'wholeConfigs' },
): Authorization {
  const { changesetId: id, title, items, emergency: emergencyReason } = changeset;
  const isUndo = changeset.undo !== undefined;
  const publishesChangeRequest = Boolean(changeset.request);
  if (publishesChangeRequest) {
    const changeRequest = requirePublishable(state, changeset, context);
    if (changeRequest.stages)
      reject('request-not-ready', 'It has stages. Start its rollout with POST /v1/rollouts (cg rollout start).');
    return {
      context: {
        ...context,
        authorization: 'request',
        isUndo,
        // An urgent write halts a running rollout instead of being rejected. A scheduled change must keep its time.
        isUrgent: isDueSchedule(changeRequest, changeset),
        ...(ownership === 'values' && changeRequest.until !== null && { temporaryRequestId: id }),
      },
      afterWrite: (applied) => {
        const ownedWholeConfigs = ownership === 'wholeConfigs' ? applied : [];
        recordPublished(state, changeRequest, ownedWholeConfigs, context);
      },
    };
  }
  const protections = projectsOf(items).flatMap((projectId) => writeRulesOf(state, projectId) ?? []);
  if (emergencyReason === undefined) return { context: { ...context, isUndo, isUrgent: false } };
  // An emergency needs no authorization in unprotected projects, but is still urgent: it may interrupt a rollout.
  if (protections.length === 0) return { context: { ...context, isUndo, isUrgent: true } };
  for (const protection of protections) {
    const rejection = findEmergencyRejection(state, protection, context);
    if (rejection) throw rejection;
  }
  const projectIds = protections.map(({ projectId }) => projectId);
  return {
    context: { ...context, authorization: 'emergency', isUndo, isUrgent: true },
    afterWrite: () => recordEmergency(state, { id, reason: emergencyReason, title, projectIds }, context),
  };
}

/** `request` is 'due' if the change request is published automatically, and 'now' if a user publishes it. */
export const isDueSchedule = ({ publishAt }: ChangeRequestEntity, { request }: ApplyChangeset): boolean =>
  request === 'due' && publishAt !== null;

/** Loads the change request of a changeset. Rejects unless it is unchanged, approved and due. */
export function requirePublishable(
  state: StateView,
  { changesetId, title, note, items, request, undo, confirm }: ApplyChangeset,
  context: ApplyContext,
): ChangeRequestEntity {
  const changeRequest = requireChangeRequest(state, context, changesetId);
  const { publishAt, until } = changeRequest;
  const options = { ...optionsOf(changeRequest), reverts: undo?.index, confirm };
  if (changeRequest.state === 'published') reject('request-closed', 'It is published already.');
  if (changeRequest.state === 'rejected') reject('request-not-ready', 'It was rejected: its author can edit it.');
  if (hasLostProject(changeRequest)) reject('request-not-ready', deletedProjectProblem);
  if (hashChangeRequest({ title, note, publishAt, until, items, ...options }) !== changeRequest.hash)
    reject('request-changed');
  if (publishAt !== null && publishAt > context.at)
    reject('request-not-ready', { detail: `It waits until ${publishAt}.`, retryAfterSeconds: 1 });
  // Only a user may publish late, and never a patch: a scheduled patch overwrites values that were written since.
  const hasPatch = items.some((item) => item.operation === 'update' && item.isPatch);
  const isTooLate = publishAt !== null && context.atMs - Date.parse(publishAt) > maxPublishDelayMs;
  if (isTooLate && (request === 'due' || hasPatch))
    reject('request-not-ready', `It was to be published at ${publishAt}, and nothing could be done then.`);
  if (until !== null && until <= context.at) reject('request-not-ready', `Its end, ${until}, has passed.`);
  requireAuthorAndApprovals(state, changeRequest);
  if (until !== null) for (const item of items) requireNoWholeConfigExpiry(state, item);
  return changeRequest;
}

/** Returns the reason, if any, why the author can no longer make the change. It blocks even an approved one. */
export function findAuthorProblem(state: StateView, changeRequest: ChangeRequestEntity): string | undefined {
  const { tokenId, createdBy } = changeRequest;
  if (tokenId !== null && !state.of(tokens).get(tokenId)) return 'The token that left it was revoked.';
  if (createdBy !== null && isSuspended(state, createdBy))
    return 'Its author is suspended until they sign in with SSO again.';
  if (!hasRequiredRoles(state, { actorId: createdBy }, requiredRolesOf(state, changeRequest)))
    return 'Its author may not change this any more.';
  return undefined;
}

/** Checks the roles again at publish time, because the author or an approver may have lost a role in the meantime. */
export function requireAuthorAndApprovals(state: StateView, changeRequest: ChangeRequestEntity): void {
  const problem = findAuthorProblem(state, changeRequest);
  if (problem !== undefined) reject('request-not-ready', problem);
  const shortfall = approvalShortfallOf(state, changeRequest);
  if (shortfall) reject('approval-required', `It has ${shortfall.approvers.length} of ${shortfall.needed} approvals.`);
}

function requireNoWholeConfigExpiry(state: StateView, { projectId, key }: ChangesetItem): void {
  const temporaryChange = state.of(temporaryChanges).get(projectId, key);
  if (temporaryChange)
    reject('request-not-ready', `${key} has a value that ends already, by request ${temporaryChange.requestId}.`);
}

/** Closes the change request, or starts its expiry timer. `ownedWholeConfigs` is empty except in legacy commands. */
export function recordPublished(
  state: WritableState,
  changeRequest: ChangeRequestEntity,
  ownedWholeConfigs: readonly AppliedItem[],
  context: ApplyContext,
): void {
  const { id: requestId, until } = changeRequest;
  const { index: modIndex } = context;
  recordEvent(state, changeRequest, requiredRolesOf(state, changeRequest), { type: 'published' }, context);
  if (until === null) return closeChangeRequest(state, changeRequest, 'published', context);
  for (const { projectId, key } of ownedWholeConfigs)
    state.of(temporaryChanges).put({ projectId, key, requestId, modIndex });
  setTimer(state, requestId, until, context);
  state.of(changeRequests).put({ ...changeRequest, state: 'published', problem: null, modIndex });
}

/** Loads a published change request whose expiry time has passed. */
export function requireExpired(state: StateView, id: string, { at }: ApplyContext): ChangeRequestEntity {
  const changeRequest = state.of(changeRequests).get(id) ?? reject('request-not-found');
  if (changeRequest.state !== 'published' || changeRequest.until === null || changeRequest.until > at)
    reject('request-not-ready', 'Its values do not end now.');
  return changeRequest;
}

function findActiveTemporaryChange(state: StateView, changesetId: string | null): ChangeRequestEntity | undefined {
  const changeRequest = changesetId === null ? undefined : state.of(changeRequests).get(changesetId);
  return changeRequest?.until && changeRequest.state === 'published' ? changeRequest : undefined;
}

/** Legacy commands have no partial undo, so undoing a temporary change always closes it. */
export function closeIfUndoneLegacy(state: WritableState, undoneId: string | null, context: ApplyContext): void {
  const changeRequest = findActiveTemporaryChange(state, undoneId);
  if (changeRequest) closeTemporaryChange(state, changeRequest, [], context);
}

export function closeTemporaryChange(
  state: WritableState,
  changeRequest: ChangeRequestEntity,
  unrevertedKeys: readonly string[],
  context: ApplyContext,
): void {
  const problem = unrevertedKeys.length === 0 ? null : `Changed since, and left as it is: ${unrevertedKeys.join(', ')}`;
  recordEvent(state, changeRequest, requiredRolesOf(state, changeRequest), { type: 'ended', note: problem }, context);
  closeChangeRequest(state, { ...changeRequest, problem }, 'ended', context);
}

/** Closes a temporary change that an undo has left with nothing to expire. */
export function closeIfUndone(state: WritableState, undone: UndoneChange, context: ApplyContext): void {
  const changeRequest = findActiveTemporaryChange(state, undone.changesetId);
  if (!changeRequest) return;
  // The undo's writes have released single values. Configs that are owned as a whole are released here.
  if (undone.isComplete)
    for (const config of [...state.of(temporaryChanges).list('byRequest', [changeRequest.id])])
      releaseOwnership(state, config, changeRequest.id);
  if (configsOwnedBy(state, changeRequest.id, { withDeleted: true }).length === 0)
    closeTemporaryChange(state, changeRequest, [], context);
}

/** Closes an expired change that owns nothing more. Otherwise its timer stays due, and the leader tries again. */
export function recordExpiry(
  state: WritableState,
  changeRequest: ChangeRequestEntity,
  { kept: unrevertedKeys, failure }: { readonly kept: readonly string[]; readonly failure: string | null },
  context: ApplyContext,
): void {
  if (configsOwnedBy(state, changeRequest.id, { withDeleted: true }).length === 0)
    return closeTemporaryChange(state, changeRequest, unrevertedKeys, context);
  // Without a failure, only values in deleted (but restorable) projects remain, so users see the change as 'ended'.
  const event = failure === null ? ({ type: 'ended' } as const) : ({ type: 'failed', note: failure } as const);
  recordEvent(state, changeRequest, requiredRolesOf(state, changeRequest), event, context);
  state.of(changeRequests).put({ ...changeRequest, problem: failure, modIndex: context.index });
}
