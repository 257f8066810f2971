import type { Emergency } from '../../../content/write-gate/change-intent.rules';
import { recordEmergency } from '../../../content/write-gate/enforce-protection.rules';
import { findEmergencyRejection, writeRulesOf } from '../../../content/write-gate/write-policy.rules';
import { reject } from '../../../common/problems/rejected';
import { type ApplyContext, defineCommand } from '../../../storage/consensus/command';
import type { WritableState } from '../../../storage/consensus/state/transaction';
import { requireProjectRole } from '../../../access/roles/roles.permissions';
import { anyUser } from '../../../access/users/users.permissions';
import type { RolloutEntity } from '../../../content/pending-changes/rollout.entity';
import { isActive, saveRollout } from '../../../content/write-gate/rollout.rules';
import { rollouts } from '../../../content/pending-changes/rollouts.table';
import { safeguardsOf } from '../../../content/write-gate/safeguards.rules';
import { requireVisible, resultOf, rolloutAuditNote, type RolloutResult } from './rollout-access.rules';

export type RolloutAction = 'pause' | 'resume' | 'halt' | 'finish';

export interface ControlRollout {
  readonly requestId: string;
  readonly action: RolloutAction;
  readonly note: string | null;
  readonly emergency?: Emergency;
}

/** Pauses, resumes, halts or finishes a rollout. Any editor may, without approval. Repeating an action has no effect. */
export const controlRollout = defineCommand<ControlRollout, RolloutResult>({
  type: 'rollout.control',
  version: 1,
  since: 4,
  requires: anyUser,
  allowsApiTokens: true,
  apply(state, { requestId, action, note, emergency }, context) {
    const rollout = requireVisible(state, context, state.of(rollouts).get(requestId));
    requireProjectRole(state, context, rollout.projectId, 'editor');
    const target = ({ pause: 'paused', resume: 'running', halt: 'halted', finish: 'finishing' } as const)[action];
    if (rollout.state === target) return resultOf(rollout);
    if (!isActive(rollout))
      reject('rollout-not-ready', `The rollout was halted: ${rollout.reason} Start it again instead.`);
    if (rollout.state === 'finishing' && action !== 'halt')
      reject('rollout-not-ready', 'The rollout is being published.');
    if (action === 'finish') authorizeEarlyFinish(state, rollout, emergency, context);
    const reason = {
      pause: null,
      resume: null,
      halt: note ?? 'Halted manually.',
      finish: emergency?.reason ?? note ?? 'Finished manually.',
    }[action];
    const event = ({ pause: 'paused', resume: 'resumed', halt: 'halted', finish: null } as const)[action];
    return resultOf(saveRollout(state, { ...rollout, state: target, reason }, event, context));
  },
  audit: ({ requestId, action }, result) => rolloutAuditNote(action, requestId, result),
});

/** Skipping required stages is an emergency. */
function authorizeEarlyFinish(
  state: WritableState,
  { projectId, title }: RolloutEntity,
  emergency: Emergency | undefined,
  context: ApplyContext,
): void {
  const rules = safeguardsOf(state, projectId)?.stages && writeRulesOf(state, projectId);
  if (!rules) return;
  if (!emergency)
    return reject(
      'stages-required',
      'This project requires all stages. To skip them in an emergency, give the reason in "emergency" (cg: --emergency).',
    );
  const rejection = findEmergencyRejection(state, rules, context);
  if (rejection) throw rejection;
  recordEmergency(state, { ...emergency, title: `Finish early: ${title}`, projectIds: [projectId] }, context);
}
