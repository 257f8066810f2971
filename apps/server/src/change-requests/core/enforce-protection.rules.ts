import { hash } from 'node:crypto';
import type { Caller } from '../../common/caller';
import { reject, Rejected } from '../../common/problems/rejected';
import type { ApplyContext } from '../../consensus/command';
import type { StateView } from '../../consensus/state/state';
import type { WritableState } from '../../consensus/state/transaction';
import type { ProtectionEntity } from '../../projects/protection.entity';
import { protectionOf } from '../../projects/protection.rules';
import { requireProjectRole } from '../../roles/roles.permissions';
import { changeRequests, changeRequestProjects, undoableChanges } from './change-request.table';
import { recordEvent } from './change-request.rules';
import type { UndoableChangeEntity } from './undoable-change.entity';

/**
 * Why a change to a protected project is allowed: an approved change request (`request`), an emergency (`emergency`),
 * the expiry of a temporary change (`end`), or the rotation of a referenced secret (`secret`).
 */
export type ChangeAuthorization = 'request' | 'emergency' | 'end' | 'secret';

export interface AuthorizedContext extends ApplyContext {
  readonly authorization?: ChangeAuthorization;
}

export interface Emergency {
  /** The ID of the change request that tracks the emergency until it is acknowledged. */
  readonly id: string;
  readonly reason: string;
}

export interface EmergencyFields {
  readonly emergency?: Emergency;
}

/** A config's schema and content, or undefined if the config does not exist. */
type ConfigValue = { readonly schemaId: string; readonly content: string } | undefined;

export interface ConfigWrite extends EmergencyFields {
  readonly projectId: string;
  readonly key: string;
  readonly version: number;
  readonly before: (NonNullable<ConfigValue> & { readonly updatedAt: string }) | undefined;
  readonly after: ConfigValue;
}

/**
 * Every config write goes through this check. A protected project accepts only authorized changes, emergency changes,
 * and an exact undo of the last change.
 */
export function enforceProtection(state: WritableState, change: ConfigWrite, context: AuthorizedContext): void {
  const protection = protectionOf(state, change.projectId);
  if (!protection) return;
  if (context.authorization === 'secret') return advanceUndoVersion(state, change, context);
  if (!context.authorization) {
    if (consumeUndo(state, protection, change, context)) return;
    if (!change.emergency) throw approvalRequiredError(protection);
    requireEmergencyAllowed(protection, state, context);
    recordEmergency(state, { ...change.emergency, title: change.key, projectIds: [change.projectId] }, context);
  }
  if (context.authorization !== 'end') recordUndoable(state, protection, change, context);
}

/** Builds a rejection that explains how to open a change request. */
export function approvalRequiredError({ approvals, emergency }: ProtectionEntity): Rejected {
  const reviewers = approvals === 1 ? 'one other person' : `${approvals} other people`;
  const emergencyHint = emergency === 'nobody' ? '' : ' In an emergency, say why in "emergency".';
  const detail = `Here ${reviewers} must approve a change: ask with POST /v1/requests.${emergencyHint}`;
  return new Rejected('approval-required', { detail, errors: [{ keyword: 'approval-required', message: detail }] });
}

/** Rejects callers who may not make emergency changes in the project. */
export function requireEmergencyAllowed(protection: ProtectionEntity, state: StateView, context: Caller): void {
  const { projectId, emergency } = protection;
  if (context.token) reject('approval-required', 'A token for programs has no emergency.');
  if (emergency === 'nobody') reject('approval-required', 'The project allows no change without approval, ever.');
  requireProjectRole(state, context, projectId, emergency);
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

const hourMs = 3_600_000;
/** The number of expired undo records deleted per write. It is more than one, so that a backlog shrinks. */
const maxPrunedPerWrite = 5;

const hashValue = (value: ConfigValue): string =>
  value ? hash('sha256', `${value.schemaId}\n${value.content}`, 'hex') : '';

/**
 * Returns whether the last change can still be undone without approval. `current` is the config after that change.
 * The current `undoHours` applies, so shortening the window also affects earlier changes. Deletion times are not
 * stored, so a deletion can only be undone if the protection settings have not changed since.
 */
export function isWithinUndoWindow(
  undoable: UndoableChangeEntity,
  { undoHours, modIndex }: ProtectionEntity,
  current: { readonly updatedAt: string } | undefined,
  { at, atMs }: Pick<ApplyContext, 'at' | 'atMs'>,
): boolean {
  if (undoable.until <= at) return false;
  return current ? Date.parse(current.updatedAt) + undoHours * hourMs > atMs : modIndex < undoable.modIndex;
}

/**
 * Returns whether the change exactly reverses the config's last change within the undo window. If so, deletes the undo
 * record so that it cannot be used twice.
 */
function consumeUndo(
  state: WritableState,
  protection: ProtectionEntity,
  change: ConfigWrite,
  context: ApplyContext,
): boolean {
  const undoable = state.of(undoableChanges).find('config', change.projectId, change.key);
  if (!undoable || !isWithinUndoWindow(undoable, protection, change.before, context)) return false;
  if (undoable.version !== change.version - 1 || undoable.replaced !== hashValue(change.after)) return false;
  state.of(undoableChanges).delete(undoable.until, undoable.projectId, undoable.key);
  return true;
}

/** A secret rotation bumps the version without changing the content, so the undo record stays valid. */
function advanceUndoVersion(
  state: WritableState,
  { projectId, key, version }: ConfigWrite,
  { index: modIndex }: ApplyContext,
): void {
  const undoable = state.of(undoableChanges).find('config', projectId, key);
  if (undoable?.version === version - 1) state.of(undoableChanges).put({ ...undoable, version, modIndex });
}

function recordUndoable(
  state: WritableState,
  { undoHours }: ProtectionEntity,
  { projectId, key, version, before }: ConfigWrite,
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
  table.put({ until, projectId, key, version, replaced: hashValue(before), modIndex: index });
}
