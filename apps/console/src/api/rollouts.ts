import { queryOptions } from '@tanstack/react-query';
import type { ChangeRequest } from './change-requests';
import type { ApiSchemas } from './client';
import { api, dataOf } from './client';
import { pagedQuery, queryClient } from './queries';
import { retryWrite } from './retry-write';

export type Rollout = ApiSchemas['RolloutDto'];
export type RolloutSummary = ApiSchemas['RolloutSummaryDto'];
export type Safeguards = ApiSchemas['SafeguardsDto'];
export type Stage = ApiSchemas['StageDto'];
export type IgnorableSignal = NonNullable<ApiSchemas['RolloutDto']['ignore']>[number];
export type Check = ApiSchemas['PrometheusCheckDto'];

const livePollIntervalMs = 2_000;
const listPollIntervalMs = 10_000;

export const isActive = ({ state }: { readonly state: string }): boolean => state === 'running' || state === 'paused';

/** Fails on a node of an earlier release, which has neither safeguards nor rollouts. */
export const safeguardsQuery = (projectId: string) =>
  queryOptions({
    queryKey: ['project', projectId, 'safeguards'],
    queryFn: ({ signal }) =>
      dataOf(api.GET('/v1/projects/{projectId}/safeguards', { params: { path: { projectId } }, signal })),
  });

export const rolloutQuery = (requestId: string) =>
  queryOptions({
    queryKey: ['request', requestId, 'rollout'],
    staleTime: 0,
    // Another user may start a halted rollout again.
    refetchInterval: ({ state: { data } }: { readonly state: { readonly data: Rollout | undefined } }) =>
      !data || data.state === 'finished' ? false : isActive(data) ? livePollIntervalMs : listPollIntervalMs,
    queryFn: ({ signal }) => dataOf(api.GET('/v1/rollouts/{requestId}', { params: { path: { requestId } }, signal })),
  });

/** The running and paused rollouts of one project, or of all projects. */
export const activeRolloutsQuery = (projectId: string | undefined) =>
  queryOptions({
    queryKey: ['requests', 'rollouts', 'active', projectId],
    staleTime: 0,
    refetchInterval: listPollIntervalMs,
    retry: false,
    queryFn: async ({ signal }) => {
      const query = { only: 'active' as const, limit: 200, ...(projectId && { projectId }) };
      return (await dataOf(api.GET('/v1/rollouts', { params: { query }, signal }))).items;
    },
  });

export const rolloutsQuery = (projectId: string | undefined) => ({
  ...pagedQuery(['requests', 'rollouts', 'pages', projectId], (cursor, signal) => {
    const query = { limit: 50, cursor, ...(projectId && { projectId, environments: 'true' as const }) };
    return dataOf(api.GET('/v1/rollouts', { params: { query }, signal }));
  }),
  refetchInterval: listPollIntervalMs,
  // Show immediately that the cluster is being upgraded. Polling repeats the request anyway.
  retry: false,
});

/** Updates the rollout in the cache, and invalidates its change request and the lists. */
export function cacheRollout(rollout: Rollout): Rollout {
  queryClient.setQueryData(rolloutQuery(rollout.requestId).queryKey, rollout);
  // This also discards a poll in flight, whose response may predate the write.
  void queryClient.invalidateQueries({ queryKey: ['request', rollout.requestId] });
  void queryClient.invalidateQueries({ queryKey: ['requests'] });
  return rollout;
}

/** With `unstaged`, the change is published immediately if no instance can take part. */
export async function startRollout(
  { id: requestId, hash }: Pick<ChangeRequest, 'id' | 'hash'>,
  { unstaged = false } = {},
): Promise<Rollout> {
  const body = { requestId, hash, unstaged };
  return cacheRollout(await retryWrite((header) => dataOf(api.POST('/v1/rollouts', { params: { header }, body }))));
}
