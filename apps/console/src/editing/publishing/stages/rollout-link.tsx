import type { ReactNode } from 'react';
import type { RolloutSummary } from '../../../api/rollouts';
import { InlineLink } from '../../../ui/links';

export type RolloutRef = Pick<RolloutSummary, 'projectId' | 'requestId'>;

/** The router options that lead to a rollout's page. */
export const toRollout = ({ projectId, requestId }: RolloutRef) =>
  ({ to: '/projects/$projectId/requests/$requestId/rollout', params: { projectId, requestId } }) as const;

export const RolloutLink = ({ rollout, children }: { readonly rollout: RolloutRef; readonly children: ReactNode }) => (
  <InlineLink {...toRollout(rollout)}>{children}</InlineLink>
);

export function describeProgress({ state, stage, stages }: RolloutSummary): string {
  const position = `stage ${stage} of ${stages.length}`;
  return state === 'running' ? position : state === 'finished' ? state : `${state} in ${position}`;
}
