import { keepPreviousData, queryOptions } from '@tanstack/react-query';
import type { ChangeRequest } from './change-requests';
import { expensive, type Pace, polled } from './freshness';
import { api, type ApiSchemas, dataOf } from './client';
import { pagedQuery, queryClient } from './queries';
import { retryWrite } from './retry-write';

export type Rollout = ApiSchemas['RolloutDto'];
export type RolloutSummary = ApiSchemas['RolloutSummaryDto'];
export type EvidenceRow = ApiSchemas['EvidenceDto'];
export type Assessment = ApiSchemas['AssessmentDto'];
export type RolloutPreview = ApiSchemas['RolloutPreviewDto'];
export type Safeguards = ApiSchemas['SafeguardsDto'];
export type Stage = ApiSchemas['StageDto'];
export type IgnorableSignal = NonNullable<ApiSchemas['RolloutDto']['ignore']>[number];
export type Check = ApiSchemas['PrometheusCheckDto'];

export const isActive = ({ state }: { readonly state: string }): boolean => state === 'running' || state === 'paused';

export const safeguardsQuery = (projectId: string) =>
  queryOptions({
    queryKey: ['project', projectId, 'safeguards'],
    queryFn: ({ signal }) =>
      dataOf(api.GET('/v1/projects/{projectId}/safeguards', { params: { path: { projectId } }, signal })),
  });

/** Instances report evidence while a rollout is active, and while they recover from a halt. */
const paceOf = (rollout: Rollout | undefined): Pace =>
  rollout && (isActive(rollout) || rollout.recovery?.state === 'watching') ? 'fast' : 'never';

export const rolloutQuery = (requestId: string) =>
  queryOptions({
    queryKey: ['request', requestId, 'rollout'],
    staleTime: 0,
    ...polled(paceOf),
    queryFn: ({ signal }) =>
      dataOf(
        api.GET('/v1/rollouts/{requestId}', { params: { path: { requestId }, query: { series: 'true' } }, signal }),
      ),
  });

/** Previews which failures a rollout of these configs could and could not notice. Requires the editor role. */
export const rolloutPreviewQuery = (
  projectId: string,
  keys: readonly string[],
  stages: ApiSchemas['PreviewRolloutDto']['stages'],
) =>
  queryOptions({
    queryKey: ['project', projectId, 'rollout-preview', keys, stages],
    staleTime: 0,
    retry: false,
    ...expensive,
    // The warnings must not flicker while the user edits the stages.
    placeholderData: keepPreviousData,
    queryFn: ({ signal }) => {
      const request = { params: { path: { projectId } }, body: { keys: [...keys], stages, unstaged: true }, signal };
      return dataOf(api.POST('/v1/projects/{projectId}/rollout-previews', request));
    },
  });

/** The running and paused rollouts of one project, or of all projects. */
export const activeRolloutsQuery = (projectId: string | undefined) =>
  queryOptions({
    queryKey: ['requests', 'rollouts', 'active', projectId],
    staleTime: 0,
    retry: false,
    queryFn: async ({ signal }) => {
      const query = { only: 'active' as const, limit: 200, ...(projectId && { projectId }) };
      return (await dataOf(api.GET('/v1/rollouts', { params: { query }, signal }))).items;
    },
  });

export const rolloutsQuery = (projectId: string | undefined) =>
  pagedQuery(['requests', 'rollouts', 'pages', projectId], (cursor, signal) => {
    const query = {
      limit: 50,
      cursor,
      shared: 'true' as const,
      ...(projectId && { projectId, environments: 'true' as const }),
    };
    return dataOf(api.GET('/v1/rollouts', { params: { query }, signal }));
  });

/** Puts the response to a write in the cache, so that the rollout's page shows it immediately. */
export function cacheRollout(rollout: Rollout): Rollout {
  // The response to a write has no series, so the plots keep theirs until the next poll.
  queryClient.setQueryData(rolloutQuery(rollout.requestId).queryKey, (cached) =>
    cached?.startedAt === rollout.startedAt ? { ...rollout, evidence: cached.evidence } : rollout,
  );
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
