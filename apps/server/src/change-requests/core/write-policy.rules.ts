import { hash } from 'node:crypto';
import type { Caller } from '../../common/caller';
import { Rejected, reject } from '../../common/problems/rejected';
import type { StateView } from '../../consensus/state/state';
import type { ProtectionEntity } from '../../projects/protection.entity';
import { protectionOf } from '../../projects/protection.rules';
import { requireProjectRole } from '../../roles/roles.permissions';
import type { PolicyFields } from './change-intent.rules';
import { undoableChanges } from './change-request.table';

/**
 * Why a change to a protected project is allowed: an approved change request (`request`), an emergency (`emergency`),
 * the expiry of a temporary change (`end`), or the rotation of a referenced secret (`secret`).
 */
export type ChangeAuthorization = 'request' | 'emergency' | 'end' | 'secret';

/** A config's schema and content, or undefined if the config does not exist. */
type ConfigValue = { readonly schemaId: string; readonly content: string } | undefined;

export interface ExactUndoField {
  /** Set by the undo planner if the write reverses the config's last change. */
  readonly isExactUndo?: boolean;
}

export interface ProposedWrite extends ExactUndoField, PolicyFields {
  readonly projectId: string;
  readonly key: string;
  /** The version that the write creates. */
  readonly version: number;
  readonly before: (NonNullable<ConfigValue> & { readonly updatedAt: string }) | undefined;
  readonly after?: ConfigValue;
}

export interface ConfigWrite extends ProposedWrite {
  readonly baseVersions: { readonly before: number | null; readonly after: number | null };
}

export interface WriteCircumstances extends Caller {
  readonly atMs: number;
  /** Set if the changeset as a whole is already authorized. */
  readonly authorization?: ChangeAuthorization;
  /** Whether the caller gave a reason to bypass approval. */
  readonly isEmergency?: boolean;
  readonly takeover?: { readonly keepsTemporaryValue: boolean };
}

/** The write policy. Returns why a write may happen now, or its rejection. The write gate and all previews call it. */
export function decideWrite(
  state: StateView,
  write: ProposedWrite,
  circumstances: WriteCircumstances,
): ChangeAuthorization | 'unprotected' | 'undo' | Rejected {
  const { authorization, isEmergency, takeover } = circumstances;
  const protection = protectionOf(state, write.projectId);
  if (!protection) return 'unprotected';
  if (authorization) return authorization;
  if (!takeover?.keepsTemporaryValue && isUndoInWindow(state, protection, write, circumstances.atMs)) return 'undo';
  if (!isEmergency) return approvalRequiredError(protection);
  return findEmergencyRejection(state, protection, circumstances) ?? 'emergency';
}

/** Builds a rejection that explains how to open a change request. */
function approvalRequiredError({ approvals, emergency }: ProtectionEntity): Rejected {
  const reviewers = approvals === 1 ? 'one other person' : `${approvals} other people`;
  const emergencyHint = emergency === 'nobody' ? '' : ' In an emergency, say why in "emergency".';
  const detail = `Here ${reviewers} must approve a change: ask with POST /v1/requests.${emergencyHint}`;
  return new Rejected('approval-required', { detail, errors: [{ keyword: 'approval-required', message: detail }] });
}

/** Returns undefined if the caller may make emergency changes in the project. */
export function findEmergencyRejection(
  state: StateView,
  { projectId, emergency }: ProtectionEntity,
  caller: Caller,
): Rejected | undefined {
  try {
    if (caller.token) reject('approval-required', 'A token for programs has no emergency.');
    if (emergency === 'nobody') reject('approval-required', 'The project allows no change without approval, ever.');
    requireProjectRole(state, caller, projectId, emergency);
    return undefined;
  } catch (error) {
    if (error instanceof Rejected) return error;
    throw error;
  }
}

export const hourMs = 3_600_000;

export const hashValue = (value: ConfigValue): string =>
  value ? hash('sha256', `${value.schemaId}\n${value.content}`, 'hex') : '';

/**
 * Returns whether the write exactly reverses the config's last change within the undo window. The current `undoHours`
 * applies, so shortening the window also affects earlier changes. Deletion times are not stored, so a deletion can only
 * be undone if the protection settings have not changed since.
 */
function isUndoInWindow(
  state: StateView,
  { undoHours, modIndex }: ProtectionEntity,
  { projectId, key, version, before, after, isExactUndo }: ProposedWrite,
  atMs: number,
): boolean {
  const undoable = state.of(undoableChanges).find('config', projectId, key);
  if (undoable?.version !== version - 1 || Date.parse(undoable.until) <= atMs) return false;
  if (!isExactUndo && undoable.replaced !== hashValue(after)) return false;
  return before ? Date.parse(before.updatedAt) + undoHours * hourMs > atMs : modIndex < undoable.modIndex;
}
