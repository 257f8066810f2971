import { createWarning, type Warning } from '@config-guardian/values';
import type { StateView } from '../../storage/consensus/state/state';
import { secretOf } from '../secret-values/secret.rules';
import { pendingRotationsOf } from './pending-rotations.rules';

/**
 * Returns the warnings for a rotation without stages. It never sees the new value, because comparing that with the
 * halted one would let an editor confirm guesses.
 */
export function findRotationWarnings(state: StateView, projectId: string, secret: string): readonly Warning[] {
  const current = secretOf(state, projectId, secret);
  if (!current) return [];
  return pendingRotationsOf(state, current).flatMap(({ requestId, state: rotationState }) => {
    if (rotationState === 'waiting') return [];
    const subject = { projectId, secret, requestId };
    const rotation = `The last rotation of ${secret} (${requestId.slice(0, 8)})`;
    if (rotationState === 'running')
      return createWarning('rollout-interrupted', subject, `${rotation} is still in a rollout, and this one halts it.`);
    const message = `${rotation} was halted. This one has no stages, so a wrong value reaches every instance.`;
    return createWarning('rotation-halted', subject, message);
  });
}
