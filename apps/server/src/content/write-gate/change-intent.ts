// Carries a caller's intent (the note, the emergency reason and the size confirmation) from a request into a command.
import { randomUUID } from 'node:crypto';
import type { RequestContext } from '../../common/http/request-context';
import type { Rejected } from '../../common/problems/rejected';
import { noteOf } from '../../storage/consensus/command-note';
import type { ConsensusService } from '../../storage/consensus/consensus.service';
import type { StateView } from '../../storage/consensus/state/state';
import { activeRolloutsIn } from './rollout.rules';
import type { ChangeIntent, IntentFields } from './change-intent.rules';
import { enforceEmergencyLimit } from './change-request.rules';
import { hasSchedules } from './emergency-writes.rules';
import { writeRulesOf } from './write-policy.rules';

/** A DTO, or any other object that includes an intent. */
export type IntentInput = Partial<ChangeIntent>;

interface Target {
  readonly projectId: string;
}

/** Extracts the intent. If a route accepts it in both the body and the query, the body takes precedence. */
export const intentOf = (input: IntentInput, query: IntentInput = {}): ChangeIntent => ({
  note: (input.note ?? query.note) || null,
  emergency: input.emergency ?? query.emergency,
  confirm: input.confirm ?? query.confirm,
});

export const confirmationOf = ({ confirm }: IntentInput): { readonly confirm?: true } => (confirm ? { confirm } : {});

/** Returns the intent's fields for a changeset's payload. Fields that would have no effect are omitted. */
export function toChangesetFields(state: StateView, intent: IntentInput, targets: readonly Target[]): IntentInput {
  const { emergency } = intent;
  // An emergency bypasses protection, halts rollouts, and keeps scheduled changes from overwriting the fix.
  const emergencyHasEffect = ({ projectId }: Target): boolean =>
    writeRulesOf(state, projectId) !== undefined ||
    activeRolloutsIn(state, projectId).length > 0 ||
    hasSchedules(state, projectId);
  return {
    ...noteOf(intent),
    ...(emergency && targets.some(emergencyHasEffect) && { emergency }),
    ...confirmationOf(intent),
  };
}

/** Like `toChangesetFields`, for a single-config command. It has no changeset ID, so an emergency gets its own ID. */
export function toCommandFields(state: StateView, intent: IntentInput, target: Target): IntentFields {
  const { emergency: reason, ...fields } = toChangesetFields(state, intent, [target]);
  return reason ? { ...fields, emergency: { id: randomUUID(), reason } } : fields;
}

export const bypassesApproval = ({ emergency }: IntentInput): boolean => Boolean(emergency);

/** Rejects if the caller has too many unacknowledged emergencies in a project. A retry of an applied write is exempt. */
export function enforceIntentLimits(
  consensus: ConsensusService,
  intent: IntentInput,
  projectIds: readonly string[],
  context: RequestContext,
): void {
  if (!bypassesApproval(intent) || consensus.findStoredOutcome(context)) return;
  for (const projectId of projectIds) enforceEmergencyLimit(consensus.state, context, projectId);
}

/** The rejections that a preview reports along with the diff, because the caller has a remedy for them. */
export interface PolicyPreview {
  /** Set if the change needs a confirmation of its size. */
  readonly sizeRejection?: Rejected | undefined;
  /** Set if only a change request could make the change. */
  readonly rejection?: Rejected | undefined;
}

/**
 * Tries a write through `findRejection`. Returns the rejections that a confirmation or a change request would solve,
 * and throws any other. The size guard would hide later checks, so the write is tried again as if it were confirmed.
 */
export function previewPolicy(
  intent: IntentInput,
  findRejection: (intent: IntentInput) => Rejected | undefined,
): PolicyPreview {
  const firstRejection = findRejection(intent);
  const sizeRejection = firstRejection?.code === 'suspicious-change' ? firstRejection : undefined;
  const rejection = sizeRejection ? findRejection({ ...intent, confirm: true }) : firstRejection;
  if (rejection && !isSolvedByChangeRequest(rejection, intent)) throw rejection;
  return { sizeRejection, rejection };
}

const isSolvedByChangeRequest = ({ code }: Rejected, intent: IntentInput): boolean =>
  ['approval-required', 'stages-required', 'rollout-running'].includes(code) && !bypassesApproval(intent);
