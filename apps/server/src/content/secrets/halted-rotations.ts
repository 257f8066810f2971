import { createWarning } from '@config-guardian/values';
import type { Warning } from '@config-guardian/values';
import type { StateView } from '../../storage/consensus/state/state';
import { secretOf } from '../secret-values/secret.rules';
import { changeRequests } from '../write-gate/tables/change-request.table';
import { rollouts } from '../write-gate/tables/rollouts.table';
import { rotationOf } from './secret-protection.rules';

/**
 * Returns the warnings for a rotation without stages. It never sees the new value, because comparing that with the
 * halted one would let an editor confirm guesses.
 */
export function findHaltedRotations(state: StateView, projectId: string, secret: string): readonly Warning[] {
  const version = secretOf(state, projectId, secret)?.version;
  return [...state.of(rollouts).list('byProject', [projectId])]
    .filter((rollout) => {
      const rotation = rotationOf(state.of(changeRequests).get(rollout.requestId) ?? {});
      return rollout.state === 'halted' && rotation?.name === secret && rotation.replacedVersion === version;
    })
    .map(({ requestId }) =>
      createWarning(
        'rotation-halted',
        { projectId, secret, requestId },
        `The last rotation of ${secret} (${requestId.slice(0, 8)}) was halted. This one has no stages, so a wrong value reaches every instance.`,
      ),
    );
}
