import { hash } from 'node:crypto';
import type { Caller } from '../../common/caller';
import { Rejected, reject } from '../../common/problems/rejected';
import type { StateView } from '../../storage/consensus/state/state';
import type { ProtectionEntity } from '../../access/projects/protection.entity';
import { defaultProtection, protectionOf } from '../../access/projects/protection.rules';
import { requireProjectRole } from '../../access/roles/roles.permissions';
import { rolloutOfConfig, rolloutRunningError } from './rollout.rules';
import { allowsStages, safeguardsOf, stagesRequiredError } from './safeguards.rules';
import { findSuspiciousChange } from './size-guard.rules';
import type { PolicyFields } from './change-intent.rules';
import { undoableChanges } from './tables/change-request.table';

/**
 * Why a change to a protected project is allowed: an approved change request (`request`), an emergency (`emergency`),
 * the expiry of a temporary change (`end`), the rotation of a referenced secret (`secret`), or a rollout that was
 * authorized when it started (`rollout`).
 */
export type ChangeAuthorization = 'request' | 'emergency' | 'end' | 'secret' | 'rollout';

/** A config's schema and content, or undefined if the config does not exist. */
type ConfigValue = { readonly schemaId: string; readonly content: string } | undefined;

export interface UndoFields {
  /** Set by the undo planner if the write reverses the config's last change. */
  readonly isExactUndo?: boolean;
  /** Stands in for `isUndo` in a dry run, which simulates each item without its changeset. It is never in the log. */
  readonly isUndoPreview?: boolean;
}

export interface ProposedWrite extends UndoFields, PolicyFields {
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

/** Properties of the changeset that a write belongs to. */
export interface ChangesetCircumstances {
  /** Whether the items are a plan of the undo planner. */
  readonly isUndo?: boolean;
  /** Whether the changeset is an emergency or a scheduled change that is due, which cannot wait for a rollout. */
  readonly isUrgent?: boolean;
  /** The stages in which its change request is rolled out, as JSON text. */
  readonly stages?: string | null | undefined;
}

export interface WriteCircumstances extends Caller, ChangesetCircumstances {
  readonly atMs: number;
  /** Set if the changeset as a whole is already authorized. */
  readonly authorization?: ChangeAuthorization;
  /** Whether the caller gave a reason to bypass approval. */
  readonly isEmergency?: boolean;
  readonly takeover?: { readonly keepsTemporaryValue: boolean };
}

/** The problems with which `decideWrite` rejects a write. */
export const writePolicyProblems = [
  'approval-required',
  'stages-required',
  'rollout-running',
  'suspicious-change',
] as const;

/** The settings for undo and emergencies. `approvals` is 0 if only the safeguards restrict writes. */
export type WriteRules = Pick<ProtectionEntity, 'projectId' | 'approvals' | 'undoHours' | 'emergency' | 'modIndex'>;

/** Returns undefined if every editor may write immediately. Required stages imply the defaults of protection. */
export function writeRulesOf(state: StateView, projectId: string): WriteRules | undefined {
  const protection = protectionOf(state, projectId);
  if (protection) return protection;
  const safeguards = safeguardsOf(state, projectId);
  return safeguards?.stages
    ? { projectId, approvals: 0, ...defaultProtection, modIndex: safeguards.modIndex }
    : undefined;
}

/**
 * The write policy. Returns why a write may happen now, or its rejection. The write gate and all previews call it. A
 * write that it allows halts the config's rollout, unless it is a secret rotation.
 */
export function decideWrite(
  state: StateView,
  write: ProposedWrite,
  circumstances: WriteCircumstances,
): ChangeAuthorization | 'unprotected' | 'undo' | Rejected {
  const { projectId, key, before, after, confirm } = write;
  const { authorization, isEmergency, isUrgent, takeover } = circumstances;
  if (authorization === 'end' || authorization === 'secret' || authorization === 'rollout') return authorization;
  const [rules, safeguards] = [writeRulesOf(state, projectId), safeguardsOf(state, projectId)];
  const isFreeUndo = rules && !takeover?.keepsTemporaryValue && isUndoInWindow(state, rules, write, circumstances.atMs);
  const isUndo = isFreeUndo || circumstances.isUndo || write.isUndoPreview;
  const isUpdate = before !== undefined && after !== undefined && before.content !== after.content;
  if (safeguards?.sizeGuard && isUpdate && !isUndo && !confirm) {
    const rejection = findSuspiciousChange(key, before.content, after.content);
    if (rejection) return rejection;
  }
  const rollout = rolloutOfConfig(state, projectId, key);
  if (rollout && !isUndo && !isEmergency && !isUrgent) return rolloutRunningError(rollout, key);
  if (!rules) return 'unprotected';
  if (authorization === 'emergency') return authorization;
  if (isFreeUndo) return authorization ?? 'undo';
  if (isEmergency) return findEmergencyRejection(state, rules, circumstances) ?? 'emergency';
  if (safeguards && isUpdate && !allowsStages(safeguards, circumstances.stages)) return stagesRequiredError(safeguards);
  return authorization ?? (rules.approvals > 0 ? approvalRequiredError(rules) : 'unprotected');
}

/** Builds a rejection that explains how to open a change request. */
function approvalRequiredError({ approvals, emergency }: WriteRules): Rejected {
  const reviewers = approvals === 1 ? 'one other person' : `${approvals} other people`;
  const emergencyHint = emergency === 'nobody' ? '' : ' In an emergency, say why in "emergency".';
  const detail = `Here ${reviewers} must approve a change: ask with POST /v1/requests.${emergencyHint}`;
  return new Rejected('approval-required', { detail, errors: [{ keyword: 'approval-required', message: detail }] });
}

/** Returns undefined if the caller may make emergency changes in the project. */
export function findEmergencyRejection(
  state: StateView,
  { projectId, emergency }: Pick<WriteRules, 'projectId' | 'emergency'>,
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

/** Without approvals or required stages, an emergency only halts a rollout, which every editor may do. */
export function mayMakeEmergency(state: StateView, projectId: string, caller: Caller): boolean {
  const rules = writeRulesOf(state, projectId) ?? { projectId, emergency: 'editor' };
  return findEmergencyRejection(state, rules, caller) === undefined;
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
  { undoHours, modIndex }: WriteRules,
  { projectId, key, version, before, after, isExactUndo }: ProposedWrite,
  atMs: number,
): boolean {
  const undoable = state.of(undoableChanges).find('config', projectId, key);
  if (undoable?.version !== version - 1 || Date.parse(undoable.until) <= atMs) return false;
  if (!isExactUndo && undoable.replaced !== hashValue(after)) return false;
  if (!before) return modIndex < undoable.modIndex;
  return Date.parse(undoable.changedAt ?? before.updatedAt) + undoHours * hourMs > atMs;
}
