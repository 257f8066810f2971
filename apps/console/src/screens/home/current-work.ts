import { useQuery } from '@tanstack/react-query';
import { api, dataOf } from '../../api/client';
import type { RolloutSummary } from '../../api/rollouts';

export const maxWorkItems = 200;
const recentHaltMs = 7 * 86_400_000;

/** Returns the rollouts in progress, followed by those that were halted in the last week. */
const currentRollouts = (rollouts: readonly RolloutSummary[], nowMs: number): readonly RolloutSummary[] => [
  ...rollouts.filter(({ endedAt }) => endedAt === null),
  ...rollouts.filter(({ endedAt }) => endedAt !== null && nowMs - Date.parse(endedAt) < recentHaltMs),
];

/** Loads the unfinished change requests and rollouts of all projects. */
export function useCurrentWork() {
  // A failed request is repeated in the background, so show the failure immediately.
  const options = { staleTime: 0, retry: false };
  const limit = maxWorkItems;
  const active = useQuery({
    ...options,
    queryKey: ['requests', 'home'],
    queryFn: ({ signal }) => dataOf(api.GET('/v1/requests', { params: { query: { only: 'active', limit } }, signal })),
  });
  const unfinished = useQuery({
    ...options,
    queryKey: ['requests', 'rollouts', 'unfinished'],
    queryFn: ({ signal }) =>
      dataOf(api.GET('/v1/rollouts', { params: { query: { only: 'unfinished', limit } }, signal })),
  });
  return {
    active,
    unfinished,
    requests: active.data?.items ?? [],
    rollouts: currentRollouts(unfinished.data?.items ?? [], unfinished.dataUpdatedAt),
  };
}

export type CurrentWork = ReturnType<typeof useCurrentWork>;
