import { type InfiniteData, queryOptions } from '@tanstack/react-query';
import { expensive, polled } from './freshness';
import { api, type ApiSchemas, dataOf } from './client';
import { fetchAllPages, filteredPagedQuery } from './queries';

type OverviewPages = InfiniteData<{ readonly items: readonly ApiSchemas['ProjectOverviewDto'][] }>;

/** A green or red dot can become false within seconds. */
const showsVerdict = (data: OverviewPages | undefined): boolean =>
  (data?.pages ?? [])
    .flatMap(({ items }) => items)
    .flatMap(({ environments }) => environments)
    .map(({ connections }) => connections)
    .some(({ workingApps, failingApps, restarts }) => workingApps?.length || failingApps.length || restarts?.length);

/** Each project carries the nodes that are missing from its connections. */
export const overviewQuery = (q: string) => ({
  ...filteredPagedQuery(['projects', 'overview', q], async (cursor, signal) => {
    const query = { sort: 'name', grouped: true, limit: 50, cursor, ...(q && { q }) } as const;
    const { items, nextCursor, unreachableNodes } = await dataOf(
      api.GET('/v1/overview', { params: { query }, signal }),
    );
    return { items: items.map((item) => ({ ...item, unreachableNodes })), nextCursor };
  }),
  staleTime: 0,
  ...polled<OverviewPages>((data) => (showsVerdict(data) ? 'normal' : 'slow')),
});

export type WaitingLink = ApiSchemas['WaitingLinkDto'];

/** The shared configs that wait for the user to link them. */
export const waitingLinksQuery = () =>
  queryOptions({
    queryKey: ['projects', 'waiting links'],
    staleTime: 0,
    retry: false,
    ...expensive,
    queryFn: async ({ signal }) => {
      const query = { limit: 1, waitingLinks: true };
      const { waitingLinks = [] } = await dataOf(api.GET('/v1/overview', { params: { query }, signal }));
      return waitingLinks;
    },
  });

/** The connections of one project or environment, polled quickly enough to watch a service start. */
export const connectionsQuery = (projectId: string, parentId?: string | null) =>
  queryOptions({
    queryKey: ['project', projectId, 'connections'],
    ...polled('fast'),
    queryFn: async ({ signal }) => {
      const query = { ids: parentId ? `${parentId},${projectId}` : projectId };
      const { items, unreachableNodes } = await dataOf(api.GET('/v1/overview', { params: { query }, signal }));
      const status = items.flatMap(({ environments }) => environments).find(({ id }) => id === projectId);
      if (!status) throw new Error('This project was deleted, or you no longer have access to it.');
      return { ...status.connections, unreachableNodes };
    },
  });

/** Looks up at most 200 projects and environments. */
export const projectsByIdQuery = (ids: readonly string[]) =>
  queryOptions({
    queryKey: ['projects', 'by id', ids],
    enabled: ids.length > 0,
    queryFn: ({ signal }) =>
      fetchAllPages((cursor) => {
        const query = { include: 'environments', ids: ids.join(), limit: 200, cursor } as const;
        return dataOf(api.GET('/v1/projects', { params: { query }, signal }));
      }),
  });

/** The latest change in each of these projects and their environments. The node accepts at most 200 IDs. */
export const lastChangesQuery = (projectIds: readonly string[]) =>
  queryOptions({
    queryKey: ['last changes', projectIds],
    queryFn: ({ signal }) => {
      const query = { projectIds: projectIds.join(), environments: 'true' } as const;
      return dataOf(api.GET('/v1/configs/last-changes', { params: { query }, signal }));
    },
  });
