import { hash } from 'node:crypto';
import { Rejected } from '../../common/problems/rejected';
import type { ApplyContext } from '../../storage/consensus/command';
import type { WritableState } from '../../storage/consensus/state/transaction';
import { haltRollout, rolloutOfConfig } from './rollout.rules';
import { safeguardsOf } from './safeguards.rules';
import type { Emergency } from './change-intent.rules';
import { recordEvent } from './change-request.rules';
import { changeRequests, changeRequestProjects, undoableChanges } from './tables/change-request.table';
import { recordEmergencyWrite } from './emergency-writes.rules';
import { temporaryValuesOf } from './temporary-values.rules';
import { transferOwnership } from './value-ownership.rules';
import type { ConfigWrite, OwnershipContext } from './value-ownership.rules';
import { decideWrite, hashValue, hourMs, writeRulesOf } from './write-policy.rules';
import type { ChangeAuthorization, ChangesetCircumstances, WriteRules } from './write-policy.rules';

export interface AuthorizedContext extends OwnershipContext, ChangesetCircumstances {
  readonly authorization?: ChangeAuthorization;
}

/**
 * Every config write goes through this gate. It updates the owners of temporary values, applies the write policy, and
 * keeps the records that the policy needs.
 */
export function enforceProtection(state: WritableState, change: ConfigWrite, context: AuthorizedContext): void {
  const { authorization } = context;
  const { projectId, key, releases, emergency } = change;
  if (authorization === 'secret') return advanceUndoVersion(state, change, context);
  const endsTemporaryChange =
    authorization === 'expiry' || temporaryValuesOf(state, change).some(({ requestId }) => requestId === releases);
  const takeovers = transferOwnership(state, change, context);
  if (emergency) recordEmergencyWrite(state, change, context);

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
  if (emergency && !authorization)
    recordEmergency(state, { ...emergency, title: key, projectIds: [projectId] }, context);
  // Undoing the end of a temporary change would restore its values without an expiry.
  if (!endsTemporaryChange) recordUndoable(state, rules, change, takeovers.length > 0, context);
}

function describeCause({ emergency }: ConfigWrite, { authorization, isUrgent }: AuthorizedContext): string {
  if (authorization === 'expiry') return 'the expiry of a temporary change';
  if (isUrgent && authorization === 'request') return 'a scheduled change';
  return isUrgent || emergency ? 'an emergency change' : 'an undo';
}

/** Records an emergency change as a change request, which stays listed until another user acknowledges it. */
export function recordEmergency(
  state: WritableState,
  emergencyChange: Emergency & { readonly title: string; readonly projectIds: readonly string[] },
  context: ApplyContext,
): void {
  const { id, reason, title, projectIds } = emergencyChange;
  const { index, at: createdAt, actorId: createdBy } = context;
  const [projectId = ''] = projectIds;
  const identity = {
    id,
    projectId,
    role: 'editor',
    title,
    hash: hash('sha256', id, 'hex'),
    state: 'published',
  } as const;
  const emptyFields = { approvals: '', authors: '', tokenId: null, source: null, problem: null } as const;
  const times = { publishAt: null, until: null, timeZone: null } as const;
  const stamp = { openedIndex: index, contentIndex: index, createdAt, createdBy, modIndex: index };
  const changeRequest = state
    .of(changeRequests)
    .put({ ...identity, ...emptyFields, ...times, ...stamp, emergency: reason });
  const targets = projectIds.map((id) => ({ projectId: id }));
  for (const target of targets.slice(1))
    state.of(changeRequestProjects).put({ ...target, requestId: id, role: 'editor', modIndex: index });
  recordEvent(state, changeRequest, targets, { type: 'emergency', note: reason }, context);
}

/** The number of expired undo records deleted per write. It is more than one, so that a backlog shrinks. */
const maxPrunedPerWrite = 5;

/** Deletes the undo record, so that it cannot be used twice. */
function consumeUndo(state: WritableState, { projectId, key }: ConfigWrite): void {
  const undoable = state.of(undoableChanges).find('config', projectId, key);
  if (undoable) state.of(undoableChanges).delete(undoable.until, projectId, key);
}

/** Before this cluster version, rotations do not save `changedAt` and skip the undo records of unprotected projects. */
const keepsUndoWindowSince = 4;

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
  const keepsUndoWindow = state.clusterVersion >= keepsUndoWindowSince;
  if (!keepsUndoWindow && !writeRulesOf(state, projectId)) return;
  const changeTime = keepsUndoWindow && { changedAt: undoable.changedAt ?? before.updatedAt };
  state.of(undoableChanges).put({ ...undoable, ...changeTime, version, modIndex });
}

/** Opens the undo window: for `undoHours`, the write can be reversed without approval. */
function recordUndoable(
  state: WritableState,
  { undoHours }: WriteRules,
  { projectId, key, version, before }: ConfigWrite,
  isTakeover: boolean,
  { index, at, atMs }: ApplyContext,
): void {
  const table = state.of(undoableChanges);
  const obsolete = [table.find('config', projectId, key)];
  for (const { row } of table.walk('byProject', [projectId])) {
    if (row.until > at || obsolete.length > maxPrunedPerWrite) break;
    obsolete.push(row);
  }
  for (const row of new Set(obsolete)) if (row) table.delete(row.until, row.projectId, row.key);
  if (undoHours === 0) return;
  const until = new Date(atMs + undoHours * hourMs).toISOString();
  // Writing the old content again would make a temporary value permanent, so a takeover gets a hash that nothing matches.
  // The undo planner can still undo it, because it restores the expiry too.
  const replaced = isTakeover ? 'takeover' : hashValue(before);
  table.put({ until, projectId, key, version, replaced, modIndex: index });
}
