// Decides whether protection and safeguards allow a config write: `classifyWrite` picks the kind of write, and
// `checksByKind` lists the checks for that kind. There are two ways around approval: an emergency, and the "undo
// window", the `undoHours` in which a config's last change (see `undoableChanges`) can be reversed once. Stages have a
// third: the restore of a worse app's last good values, if they were replaced within `undoHours`.
import { hash } from 'node:crypto';
import type { ConfigName } from '../../common/config-name';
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
import { undoableChanges } from '../pending-changes/change-request.table';

/**
 * Why a change to a protected project is allowed: an approved change request (`request`), an emergency (`emergency`),
 * the expiry of a temporary change (`expiry`), the rotation of a referenced secret (`secret`), or a rollout that was
 * authorized when it started (`rollout`).
 */
export type ChangeAuthorization = 'request' | 'emergency' | 'expiry' | 'secret' | 'rollout';

/** A config's schema and content, or undefined if the config does not exist. */
type ConfigValue = { readonly schemaId: string; readonly content: string } | undefined;

/** The restore of last good values needs this cluster version. */
export const minVersionForLastGoodValues = 10;

export interface UndoFields {
  /** Set if the server computed this write as the exact reverse of the config's last change. */
  readonly isExactUndo?: boolean;
  /** Replaces `ChangesetCircumstances.isUndo` in a dry run, which simulates each item without its changeset. */
  readonly isUndoPreview?: boolean;
  /** Set if `LastGoodValues` verified that this write restores last good values: the time when they were replaced. */
  readonly lastGoodUntil?: string | undefined;
}

export interface ProposedWrite extends ConfigName, UndoFields, PolicyFields {
  /** The version that the write creates. */
  readonly version: number;
  readonly before: (NonNullable<ConfigValue> & { readonly updatedAt: string }) | undefined;
  readonly after?: ConfigValue;
}

/** Properties of the changeset that a write belongs to. */
export interface ChangesetCircumstances {
  /** Whether the changeset undoes an earlier change, as verified by `UndoPlans`. */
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
  /** Whether a single-config write asks to bypass approval. A changeset has the `emergency` authorization instead. */
  readonly isEmergency?: boolean;
  /** Whether the write cancels the expiry of a temporary value without restoring its original. */
  readonly keepsTemporaryValue?: boolean;
}

/** The problems with which `decideWrite`, or the rules for shared configs, reject a write. */
export const writePolicyProblems = [
  'approval-required',
  'stages-required',
  'rollout-running',
  'suspicious-change',
  'config-linked',
  'too-many-copies',
  'link-conflict',
] as const;

/** `emergency` is the role that may bypass approval. `modIndex` is the log index of the last change to these rules. */
export type WriteRules = Pick<ProtectionEntity, 'projectId' | 'approvals' | 'undoHours' | 'emergency' | 'modIndex'>;

/** Returns undefined if every editor may write immediately. Required stages act as protection with 0 approvals. */
export function writeRulesOf(state: StateView, projectId: string): WriteRules | undefined {
  const protection = protectionOf(state, projectId);
  if (protection) return protection;
  const safeguards = safeguardsOf(state, projectId);
  return safeguards?.stages
    ? { projectId, approvals: 0, ...defaultProtection, modIndex: safeguards.modIndex }
    : undefined;
}

type PolicyCheck = 'sizeGuard' | 'noRollout' | 'stages' | 'approval' | 'emergencyRole';

/** The write policy: the checks that each kind of write must pass. The first one that fails is reported. */
const checksByKind = {
  ordinary: ['sizeGuard', 'noRollout', 'stages', 'approval'],
  urgent: ['sizeGuard', 'stages', 'approval'],
  emergency: ['sizeGuard', 'emergencyRole'],
  undoOutsideWindow: ['stages', 'approval'],
  restoreInWindow: ['approval'],
  emergencyUndo: ['emergencyRole'],
  undoInWindow: [],
  automatic: [],
} as const satisfies Record<string, readonly PolicyCheck[]>;

type WriteKind = keyof typeof checksByKind;

/** Both 'allowed' and 'undo' permit the write. 'undo' means that the write uses up the undo window. */
export function decideWrite(
  state: StateView,
  write: ProposedWrite,
  circumstances: WriteCircumstances,
): 'allowed' | 'undo' | Rejected {
  const kind = classifyWrite(state, write, circumstances);
  for (const check of checksByKind[kind]) {
    const rejection = runCheck(check, state, write, circumstances);
    if (rejection) return rejection;
  }
  return kind === 'undoInWindow' && !circumstances.authorization ? 'undo' : 'allowed';
}

function classifyWrite(state: StateView, write: ProposedWrite, circumstances: WriteCircumstances): WriteKind {
  const { authorization, keepsTemporaryValue } = circumstances;
  if (authorization === 'expiry' || authorization === 'secret' || authorization === 'rollout') return 'automatic';
  const rules = writeRulesOf(state, write.projectId);
  // The undo window must not be a way to make a temporary value permanent without approval.
  if (rules && !keepsTemporaryValue && isUndoInWindow(state, rules, write, circumstances.atMs)) return 'undoInWindow';
  const isEmergency = circumstances.isEmergency || authorization === 'emergency';
  if (rules && !isEmergency && isRestoreInWindow(rules, write, circumstances.atMs)) return 'restoreInWindow';
  const isUndo = circumstances.isUndo || write.isUndoPreview || write.lastGoodUntil !== undefined;
  if (isUndo) return isEmergency ? 'emergencyUndo' : 'undoOutsideWindow';
  if (isEmergency) return 'emergency';
  return circumstances.isUrgent ? 'urgent' : 'ordinary';
}

function runCheck(
  check: PolicyCheck,
  state: StateView,
  { projectId, key, before, after, confirm }: ProposedWrite,
  circumstances: WriteCircumstances,
): Rejected | undefined {
  const { authorization, stages } = circumstances;
  const rules = writeRulesOf(state, projectId);
  const safeguards = safeguardsOf(state, projectId);
  const isUpdate = before !== undefined && after !== undefined && before.content !== after.content;
  switch (check) {
    case 'sizeGuard':
      if (safeguards?.sizeGuard && isUpdate && !confirm)
        return findSuspiciousChange(key, before.content, after.content, state.clusterVersion);
      return undefined;
    case 'noRollout': {
      const rollout = rolloutOfConfig(state, projectId, key);
      return rollout && rolloutRunningError(rollout, key);
    }
    case 'stages':
      if (!safeguards || !isUpdate || allowsStages(safeguards, stages)) return undefined;
      return stagesRequiredError(safeguards);
    case 'approval':
      return rules && rules.approvals > 0 && !authorization ? approvalRequiredError(rules) : undefined;
    case 'emergencyRole':
      // For a changeset, the role was checked when it got its authorization.
      return rules && authorization !== 'emergency' ? findEmergencyRejection(state, rules, circumstances) : undefined;
  }
}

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

const isRestoreInWindow = ({ undoHours }: WriteRules, { lastGoodUntil }: ProposedWrite, atMs: number): boolean =>
  lastGoodUntil !== undefined && Date.parse(lastGoodUntil) + undoHours * hourMs > atMs;

/** Returns whether the write exactly reverses the config's last change within the undo window. */
function isUndoInWindow(
  state: StateView,
  { undoHours, modIndex: rulesChangedIndex }: WriteRules,
  { projectId, key, version, before, after, isExactUndo }: ProposedWrite,
  atMs: number,
): boolean {
  const undoable = state.of(undoableChanges).find('config', projectId, key);
  if (undoable?.version !== version - 1 || Date.parse(undoable.until) <= atMs) return false;
  if (!isExactUndo && undoable.replaced !== hashValue(after)) return false;
  // The window may have been shortened since the change, so check the current `undoHours` too. A deleted config has no
  // `updatedAt`, so a deletion qualifies only if the rules are unchanged since.
  if (!before) return rulesChangedIndex < undoable.modIndex;
  return Date.parse(undoable.changedAt ?? before.updatedAt) + undoHours * hourMs > atMs;
}
