import { hash } from 'node:crypto';
import type { Caller } from '../common/caller';
import { reject, Rejected } from '../common/problems/rejected';
import type { ApplyContext } from '../consensus/command';
import type { StateView } from '../consensus/state/state';
import type { WritableState } from '../consensus/state/transaction';
import type { ProtectionEntity } from '../projects/protection.entity';
import { protectionOf } from '../projects/protection.rules';
import { requireProjectRole } from '../roles/roles.permissions';
import { changeRequests, requestProjects, undoableChanges } from './approvals.table';
import { noteEvent } from './change-request.rules';
import type { UndoableChangeEntity } from './undoable-change.entity';

/**
 * Why a change to a protected project is allowed: an approved change request, an emergency, the expiry of a temporary
 * change, or the rotation of a referenced secret.
 */
export type Agreement = 'request' | 'emergency' | 'end' | 'secret';

export interface AgreedContext extends ApplyContext {
  readonly agreedBy?: Agreement;
}

export interface Emergency {
  /** The ID of the change request that tracks the emergency until it is acknowledged. */
  readonly id: string;
  readonly reason: string;
}

export interface MayBeUrgent {
  readonly emergency?: Emergency;
}

/** A config's schema and content, or undefined if the config does not exist. */
type Value = { readonly schemaId: string; readonly content: string } | undefined;

export interface ChangedValue extends MayBeUrgent {
  readonly projectId: string;
  readonly key: string;
  readonly version: number;
  readonly before: (NonNullable<Value> & { readonly updatedAt: string }) | undefined;
  readonly after: Value;
}

/**
 * Every config write goes through this check. A protected project accepts only authorized changes, emergency changes,
 * and an exact undo of the last change.
 */
export function requireAgreed(state: WritableState, change: ChangedValue, context: AgreedContext): void {
  const protection = protectionOf(state, change.projectId);
  if (!protection) return;
  if (context.agreedBy === 'secret') return followVersion(state, change, context);
  if (!context.agreedBy) {
    if (isUndo(state, protection, change, context)) return;
    if (!change.emergency) throw missingApproval(protection);
    requireUrgent(protection, state, context);
    noteEmergency(state, { ...change.emergency, title: change.key, projectIds: [change.projectId] }, context);
  }
  if (context.agreedBy !== 'end') keepUndoable(state, protection, change, context);
}

/** Builds a rejection that explains how to open a change request. */
export function missingApproval({ approvals, emergency }: ProtectionEntity): Rejected {
  const people = approvals === 1 ? 'one other person' : `${approvals} other people`;
  const alone = emergency === 'nobody' ? '' : ' In an emergency, say why in "emergency".';
  const detail = `Here ${people} must approve a change: ask with POST /v1/requests.${alone}`;
  return new Rejected('approval-required', { detail, errors: [{ keyword: 'approval-required', message: detail }] });
}

/** Rejects callers who may not make emergency changes in the project. */
export function requireUrgent(protection: ProtectionEntity, state: StateView, context: Caller): void {
  const { projectId, emergency } = protection;
  if (context.token) reject('approval-required', 'A token for programs has no emergency.');
  if (emergency === 'nobody') reject('approval-required', 'The project allows no change without approval, ever.');
  requireProjectRole(state, context, projectId, emergency);
}

/** Records an emergency change as a change request, which stays listed until another user acknowledges it. */
export function noteEmergency(
  state: WritableState,
  urgent: Emergency & { readonly title: string; readonly projectIds: readonly string[] },
  context: ApplyContext,
): void {
  const { id, reason, title, projectIds } = urgent;
  const { index, at: createdAt, actorId: createdBy } = context;
  const [projectId = ''] = projectIds;
  const about = { id, projectId, role: 'editor', title, hash: hash('sha256', id, 'hex'), state: 'published' } as const;
  const nothing = { approvals: '', authors: '', tokenId: null, source: null, problem: null } as const;
  const times = { publishAt: null, until: null, timeZone: null } as const;
  const stamp = { openedIndex: index, contentIndex: index, createdAt, createdBy, modIndex: index };
  const request = state.of(changeRequests).put({ ...about, ...nothing, ...times, ...stamp, emergency: reason });
  const places = projectIds.map((each) => ({ projectId: each }));
  for (const place of places.slice(1))
    state.of(requestProjects).put({ ...place, requestId: id, role: 'editor', modIndex: index });
  noteEvent(state, request, places, { type: 'emergency', note: reason }, context);
}

const hourMs = 3_600_000;
/** Expired rows pruned per write. More than one, so the backlog shrinks. */
const forgottenAtOnce = 5;

const hashOf = (value: Value): string => (value ? hash('sha256', `${value.schemaId}\n${value.content}`, 'hex') : '');

/**
 * Returns whether the last change can still be undone without approval. `current` is the config after that change.
 * The current `undoHours` applies, so shortening the window also affects earlier changes. Deletion times are not
 * stored, so a deletion can only be undone if the protection settings have not changed since.
 */
export function isInTime(
  last: UndoableChangeEntity,
  { undoHours, modIndex }: ProtectionEntity,
  held: { readonly updatedAt: string } | undefined,
  { at, atMs }: Pick<ApplyContext, 'at' | 'atMs'>,
): boolean {
  if (last.until <= at) return false;
  return held ? Date.parse(held.updatedAt) + undoHours * hourMs > atMs : modIndex < last.modIndex;
}

/**
 * Returns whether the change exactly reverses the config's last change within the undo window. If so, deletes the undo
 * record so that it cannot be used twice.
 */
function isUndo(
  state: WritableState,
  protection: ProtectionEntity,
  change: ChangedValue,
  context: ApplyContext,
): boolean {
  const last = state.of(undoableChanges).find('config', change.projectId, change.key);
  if (!last || !isInTime(last, protection, change.before, context)) return false;
  if (last.version !== change.version - 1 || last.replaced !== hashOf(change.after)) return false;
  state.of(undoableChanges).delete(last.until, last.projectId, last.key);
  return true;
}

/** A secret rotation bumps the version without changing the content, so the undo record stays valid. */
function followVersion(
  state: WritableState,
  { projectId, key, version }: ChangedValue,
  { index: modIndex }: ApplyContext,
): void {
  const last = state.of(undoableChanges).find('config', projectId, key);
  if (last?.version === version - 1) state.of(undoableChanges).put({ ...last, version, modIndex });
}

function keepUndoable(
  state: WritableState,
  { undoHours }: ProtectionEntity,
  { projectId, key, version, before }: ChangedValue,
  { index, at, atMs }: ApplyContext,
): void {
  const table = state.of(undoableChanges);
  const over = [table.find('config', projectId, key)];
  for (const { row } of table.walk('byProject', [projectId])) {
    if (row.until > at || over.length > forgottenAtOnce) break;
    over.push(row);
  }
  for (const row of new Set(over)) if (row) table.delete(row.until, row.projectId, row.key);
  if (undoHours === 0) return;
  const until = new Date(atMs + undoHours * hourMs).toISOString();
  table.put({ until, projectId, key, version, replaced: hashOf(before), modIndex: index });
}
