// The gate that every config write passes. A rejection also discards the changes of the earlier steps.
// 1. Take over the temporary values that the write replaces.
// 2. Ask `decideWrite` whether protection and safeguards allow the write.
// 3. Halt the config's rollout, and record an emergency change for acknowledgement.
// 4. Use up or replace the config's "undo record", which lets its last change be reversed once without approval.
import { Rejected } from '../../common/problems/rejected';
import type { ApplyContext } from '../../storage/consensus/command';
import type { WritableState } from '../../storage/consensus/state/transaction';
import { haltRollout, rolloutOfConfig } from './rollout.rules';
import { safeguardsOf } from './safeguards.rules';
import type { Emergency } from './change-intent.rules';
import { recordEvent, uneditableRequestRow } from './change-request.rules';
import type { ChangeRequestEntity } from '../pending-changes/change-request.entity';
import { changeRequests, changeRequestProjects, undoableChanges } from '../pending-changes/change-request.table';
import { recordEmergencyWrite } from './emergency-writes.rules';
import { temporaryValuesOf } from './temporary-values.rules';
import { type ConfigWrite, type OwnershipContext, transferOwnership } from './value-ownership.rules';
import {
  type ChangeAuthorization,
  type ChangesetCircumstances,
  decideWrite,
  hashValue,
  hourMs,
  type WriteRules,
  writeRulesOf,
} from './write-policy.rules';

export interface AuthorizedContext extends OwnershipContext, ChangesetCircumstances {
  /** Set if the write is already authorized, for example by an approved change request. */
  readonly authorization?: ChangeAuthorization;
}

export function enforceProtection(state: WritableState, change: ConfigWrite, context: AuthorizedContext): void {
  const { authorization } = context;
  const { projectId, key, releases: endedRequestId, emergency } = change;
  const isSecretRotation = authorization === 'secret';
  if (isSecretRotation) return advanceUndoVersion(state, change, context);
  const endsTemporaryChange =
    authorization === 'expiry' ||
    temporaryValuesOf(state, change).some(({ requestId }) => requestId === endedRequestId);
  const takeovers = transferOwnership(state, change, context);
  // This record keeps scheduled changes from overwriting the emergency fix, even in an unprotected project.
  if (emergency) recordEmergencyWrite(state, change, context);

  // A project has write rules if it requires approvals or rollout stages.
  const rules = writeRulesOf(state, projectId);
  const rollout = rolloutOfConfig(state, projectId, key);
  if (!rules && !rollout && !safeguardsOf(state, projectId)) return;
  const isEmergency = emergency !== undefined;
  const keepsTemporaryValue = takeovers.some((takeover) => takeover.keepsTemporaryValue);
  const decision = decideWrite(state, change, { ...context, isEmergency, keepsTemporaryValue });
  if (decision instanceof Rejected) throw decision;

  if (rollout)
    haltRollout(state, rollout.requestId, `${key} was changed by ${describeCause(change, context)}.`, context);
  if (!rules) return;
  if (decision === 'undo') return consumeUndo(state, change);
  // Only single-config writes are recorded here. A changeset, which has an `authorization`, records its own emergency.
  if (emergency && !authorization)
    recordEmergency(state, { ...emergency, title: key, projectIds: [projectId] }, context);
  // Ending a temporary change gets no undo record, because that undo would make the temporary values permanent.
  if (!endsTemporaryChange) recordUndoable(state, rules, change, { isTakeover: takeovers.length > 0 }, context);
}

/** These kinds of write halt a rollout. `isUrgent` marks scheduled and emergency changesets. */
function describeCause(
  { emergency, lastGoodUntil }: ConfigWrite,
  { authorization, isUrgent }: AuthorizedContext,
): string {
  if (lastGoodUntil !== undefined) return 'a restore of the last good values';
  if (authorization === 'expiry') return 'the expiry of a temporary change';
  if (isUrgent && authorization === 'request') return 'a scheduled change';
  return isUrgent || emergency ? 'an emergency change' : 'an undo';
}

/** Records an emergency change as a change request, which stays listed until another user acknowledges it. */
export function recordEmergency(
  state: WritableState,
  emergencyChange: Emergency &
    Pick<ChangeRequestEntity, 'title' | 'rotation'> & { readonly projectIds: readonly string[] },
  context: ApplyContext,
): void {
  const { id, reason, title, rotation, projectIds } = emergencyChange;
  const { index } = context;
  const [firstProjectId = '', ...otherProjectIds] = projectIds; // There is always at least one.
  const changeRequest = state.of(changeRequests).put({
    ...uneditableRequestRow({ id, projectId: firstProjectId, title }, context),
    state: 'published',
    emergency: reason,
    ...(rotation && { rotation }),
  });
  for (const projectId of otherProjectIds)
    state.of(changeRequestProjects).put({ projectId, requestId: id, role: 'editor', modIndex: index });
  const projects = projectIds.map((projectId) => ({ projectId }));
  recordEvent(state, changeRequest, projects, { type: 'emergency', note: reason }, context);
}

/** Deletes the undo record, so that it cannot be used twice. */
function consumeUndo(state: WritableState, { projectId, key }: ConfigWrite): void {
  const undoable = state.of(undoableChanges).find('config', projectId, key);
  if (undoable) state.of(undoableChanges).delete(undoable.until, projectId, key);
}

const changedAtSinceClusterVersion = 4;

/**
 * A secret rotation bumps the version without changing the content, so the undo record stays valid. The first rotation
 * saves the time of the change, because it overwrites the config's `updatedAt`.
 */
function advanceUndoVersion(
  state: WritableState,
  { projectId, key, version, before }: ConfigWrite,
  { index: modIndex }: ApplyContext,
): void {
  const undoable = state.of(undoableChanges).find('config', projectId, key);
  if (!before || undoable?.version !== version - 1) return;
  if (state.clusterVersion >= changedAtSinceClusterVersion) {
    const changedAt = undoable.changedAt ?? before.updatedAt;
    state.of(undoableChanges).put({ ...undoable, changedAt, version, modIndex });
  } else if (writeRulesOf(state, projectId)) {
    // Match older nodes, which do not save the time, and skip unprotected projects.
    state.of(undoableChanges).put({ ...undoable, version, modIndex });
  }
}

/** The number of expired undo records deleted per write. It is more than one, so that a backlog shrinks. */
const maxPrunedPerWrite = 5;

/** Opens the undo window: for `undoHours`, the write can be reversed without approval. */
function recordUndoable(
  state: WritableState,
  { undoHours }: WriteRules,
  { projectId, key, version, before }: ConfigWrite,
  { isTakeover }: { readonly isTakeover: boolean },
  { index, at, atMs }: ApplyContext,
): void {
  const table = state.of(undoableChanges);
  // Delete the config's previous record, and a few expired ones. The walk is in order of expiry.
  const obsolete = [table.find('config', projectId, key)];
  for (const { row } of table.walk('byProject', [projectId])) {
    if (row.until > at || obsolete.length > maxPrunedPerWrite) break;
    obsolete.push(row);
  }
  for (const row of new Set(obsolete)) if (row) table.delete(row.until, row.projectId, row.key);
  if (undoHours === 0) return;
  const until = new Date(atMs + undoHours * hourMs).toISOString();
  // Writing content with the hash `replaced` counts as the undo. 'takeover' matches no hash: writing the old content
  // would make a temporary value permanent. A takeover needs the server's own undo, which also restores the expiry.
  const replaced = isTakeover ? 'takeover' : hashValue(before);
  table.put({ until, projectId, key, version, replaced, modIndex: index });
}
