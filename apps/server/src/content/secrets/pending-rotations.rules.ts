import type { StateView } from '../../storage/consensus/state/state';
import type { SecretEntity } from '../secret-values/secret.entity';
import { pendingSecrets } from '../secret-values/secrets.table';
import { isActive } from '../write-gate/rollout.rules';
import { changeRequests } from '../pending-changes/change-request.table';
import { rollouts } from '../pending-changes/rollouts.table';
import { rotationOf } from './secret-protection.rules';

export const pendingRotationStates = ['waiting', 'running', 'halted'] as const;

export interface PendingRotationSummary {
  readonly requestId: string;
  readonly state: (typeof pendingRotationStates)[number];
}

/** Lists the change requests that can still rotate the secret. Rejected and outdated ones cannot. */
export function pendingRotationsOf(
  state: StateView,
  { projectId, name, version }: SecretEntity,
): readonly PendingRotationSummary[] {
  return [...state.of(pendingSecrets).list('byProject', [projectId])]
    .filter((pending) => pending.name === name)
    .filter(({ requestId }) => rotationOf(state.of(changeRequests).get(requestId) ?? {})?.replacedVersion === version)
    .map(({ requestId }) => {
      const rollout = state.of(rollouts).get(requestId);
      if (!rollout) return { requestId, state: 'waiting' };
      return { requestId, state: isActive(rollout) ? 'running' : 'halted' };
    });
}
