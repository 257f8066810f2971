import type { RolloutSummary } from '../../../api/rollouts';
import { InlineLink } from '../../../ui/links';
import { UserText } from '../../../ui/user-text';

export type RolloutRef = Pick<RolloutSummary, 'projectId' | 'requestId' | 'owner'>;

/** The router options that lead to a rollout's page. The members of a consumer cannot open the owner's project. */
export const toRollout = ({ projectId, requestId, owner }: RolloutRef) =>
  ({
    to: owner === undefined ? '/projects/$projectId/requests/$requestId/rollout' : '/requests/$requestId/rollout',
    params: { projectId, requestId },
  }) as const;

export const RolloutLink = ({ rollout, label }: { readonly rollout: RolloutRef; readonly label: string }) => (
  <InlineLink {...toRollout(rollout)}>
    <UserText>{label}</UserText>
  </InlineLink>
);

export function describeProgress({ state, stage, stages }: RolloutSummary): string {
  const position = `stage ${stage} of ${stages.length}`;
  return state === 'running' ? position : state === 'finished' ? state : `${state} in ${position}`;
}
