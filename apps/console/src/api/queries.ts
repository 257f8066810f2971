import {
  hashKey,
  type InfiniteData,
  infiniteQueryOptions,
  MutationCache,
  QueryCache,
  QueryClient,
  type QueryKey,
  queryOptions,
} from '@tanstack/react-query';
import { backoffMs } from '@config-guardian/values';
import type { paths } from './api-types';
import { api, type ApiSchemas, dataOf } from './client';
import { cheap, expensive, polled } from './freshness';
import { isConflict, isGone, Problem } from './problem';

/** The response cache. `followServer` keeps it current, so a write does not have to invalidate anything. */
export const queryClient: QueryClient = new QueryClient({
  // A conflict proves that the screen is stale. Refetch, so that the form can offer the latest state.
  mutationCache: new MutationCache({ onError: (error) => void (isConflict(error) && queryClient.invalidateQueries()) }),
  queryCache: new QueryCache({
    // Drop the cached data of a resource that is gone, so that its screen shows the error as it would after a reload.
    onError: (error, query) => {
      const keepsData = error instanceof Problem && error.status === 404 && query.meta?.outlivesDeletion;
      if (isGone(error) && !keepsData) query.setState({ data: undefined });
    },
  }),
  defaultOptions: {
    queries: {
      staleTime: 10_000,
      refetchOnWindowFocus: false,
      refetchOnReconnect: false,
      networkMode: 'always',
      retry: (count, error) => error instanceof Problem && error.isTemporary && count < 20,
      retryDelay: (count) => backoffMs(count, 500, 5_000),
    },
    mutations: { networkMode: 'always' },
  },
});

interface Page<Item> {
  readonly items: readonly Item[];
  readonly nextCursor: string | null;
}

const itemsOf = <Item>({ pages }: InfiniteData<Page<Item>>): readonly Item[] => pages.flatMap(({ items }) => items);

/** A paginated list. Its data is the items of all pages loaded so far. */
export const pagedQuery = <Item>(
  queryKey: QueryKey,
  fetchPage: (cursor: string | undefined, signal: AbortSignal) => Promise<Page<Item>>,
) =>
  infiniteQueryOptions({
    queryKey,
    queryFn: ({ pageParam, signal }) => fetchPage(pageParam, signal),
    initialPageParam: undefined as string | undefined,
    getNextPageParam: ({ nextCursor }) => nextCursor ?? undefined,
    select: itemsOf<Item>,
  });

/** A paginated list whose key ends with a filter. The previous items stay visible while a new filter loads. */
export const filteredPagedQuery = <Item>(...[queryKey, fetchPage]: Parameters<typeof pagedQuery<Item>>) => ({
  ...pagedQuery(queryKey, fetchPage),
  placeholderData: (
    previous: InfiniteData<Page<Item>, string | undefined> | undefined,
    query?: { queryKey: QueryKey },
  ) => (query && hashKey(query.queryKey.slice(0, -1)) === hashKey(queryKey.slice(0, -1)) ? previous : undefined),
});

/** Fetches all pages of a list that is known to be short. */
export async function fetchAllPages<Item>(
  fetchPage: (cursor: string | undefined) => Promise<Page<Item>>,
): Promise<readonly Item[]> {
  const items: Item[] = [];
  let cursor: string | null | undefined;
  do {
    const page = await fetchPage(cursor ?? undefined);
    items.push(...page.items);
    cursor = page.nextCursor;
  } while (cursor !== null);
  return items;
}

/** A list that is known to be short, so all of its pages are loaded together. */
export const allPagesQuery = <Item>(...[queryKey, fetchPage]: Parameters<typeof pagedQuery<Item>>) =>
  queryOptions({ queryKey, queryFn: ({ signal }) => fetchAllPages((cursor) => fetchPage(cursor, signal)) });

const byName = { sort: 'name' } as const;
const collator = new Intl.Collator('en', { numeric: true, sensitivity: 'base' });

type Project = ApiSchemas['ProjectDto'];
export const byEnvironment = (a: Project, b: Project): number =>
  collator.compare(a.environment ?? '', b.environment ?? '');

export const currentUserQuery = () =>
  queryOptions({ queryKey: ['me'], queryFn: ({ signal }) => dataOf(api.GET('/v1/auth/me', { signal })) });

export const cluster = () =>
  queryOptions({ queryKey: ['cluster'], queryFn: ({ signal }) => dataOf(api.GET('/v1/cluster', { signal })) });

export const projectsQuery = (q = '') =>
  filteredPagedQuery(['projects', q], (cursor, signal) =>
    dataOf(api.GET('/v1/projects', { params: { query: { ...byName, limit: 100, cursor, ...(q && { q }) } }, signal })),
  );

/** Like `projectsQuery`, plus the environments that the user cannot reach through their base project. */
export const reachableProjectsQuery = (q = '') =>
  filteredPagedQuery(['projects', 'reachable', q], (cursor, signal) => {
    const query = { ...byName, include: 'environments-without-base', limit: 100, cursor, ...(q && { q }) } as const;
    return dataOf(api.GET('/v1/projects', { params: { query }, signal }));
  });

/** All projects and environments that the user can see, sorted as `PROJECT/ENVIRONMENT`. */
export const allProjectsQuery = () =>
  queryOptions({
    queryKey: ['projects', 'environments', 'all'],
    queryFn: async ({ signal }) => {
      const all = await fetchAllPages((cursor) => {
        const params = { query: { include: 'environments', limit: 200, cursor } } as const;
        return dataOf(api.GET('/v1/projects', { params, signal }));
      });
      return all.toSorted(
        (a, b) => collator.compare(a.parentName ?? a.name, b.parentName ?? b.name) || byEnvironment(a, b),
      );
    },
  });

export const projectQuery = (projectId: string) =>
  queryOptions({
    queryKey: ['project', projectId],
    queryFn: ({ signal }) => dataOf(api.GET('/v1/projects/{projectId}', { params: { path: { projectId } }, signal })),
  });

export const projectPermissionsQuery = (projectId: string) =>
  queryOptions({
    queryKey: ['project', projectId, 'permissions'],
    queryFn: ({ signal }) =>
      dataOf(api.GET('/v1/projects/{projectId}/permissions', { params: { path: { projectId } }, signal })),
  });

export const environmentsQuery = (projectId: string) =>
  queryOptions({
    queryKey: ['project', projectId, 'environments'],
    queryFn: async ({ signal }) => {
      const all = await fetchAllPages((cursor) => {
        const params = { path: { projectId }, query: { limit: 200, cursor } };
        return dataOf(api.GET('/v1/projects/{projectId}/environments', { params, signal }));
      });
      return all.toSorted(byEnvironment);
    },
  });

/** All members of a project. */
export const allMembersQuery = (projectId: string) =>
  allPagesQuery(['project', projectId, 'roles', 'all'], (cursor, signal) => {
    const params = { path: { projectId }, query: { limit: 200, cursor } };
    return dataOf(api.GET('/v1/projects/{projectId}/roles', { params, signal }));
  });

/** With a key, omits the instances that are known not to watch that config. */
export const instancesQuery = (projectId: string, key?: string) =>
  queryOptions({
    queryKey: ['project', projectId, 'instances', { key }],
    queryFn: ({ signal }) =>
      dataOf(
        api.GET('/v1/projects/{projectId}/instances', {
          params: { path: { projectId }, query: { ...(key && { key }) } },
          signal,
        }),
      ),
  });

export interface ConfigFilter {
  readonly prefix?: string;
  readonly q?: string;
}

export const configsQuery = (projectId: string, { prefix, q }: ConfigFilter = {}) =>
  filteredPagedQuery(['project', projectId, 'configs', { prefix, q }], (cursor, signal) => {
    const query = { limit: 100, cursor, ...(prefix && { prefix }), ...(q && { q }) };
    return dataOf(api.GET('/v1/projects/{projectId}/configs', { params: { path: { projectId }, query }, signal }));
  });

export const configQuery = (projectId: string, key: string) =>
  queryOptions({
    queryKey: ['project', projectId, 'config', key],
    meta: { ...cheap.meta, outlivesDeletion: true },
    queryFn: ({ signal }) =>
      dataOf(api.GET('/v1/projects/{projectId}/configs/{key}', { params: { path: { projectId, key } }, signal })),
  });

export const revisionQuery = (projectId: string, key: string, version: number) =>
  queryOptions({
    queryKey: ['project', projectId, 'revision', key, version],
    staleTime: Infinity,
    queryFn: ({ signal }) =>
      dataOf(
        api.GET('/v1/projects/{projectId}/configs/{key}/revisions/{version}', {
          params: { path: { projectId, key, version } },
          signal,
        }),
      ),
  });

export const revisionsQuery = (projectId: string, key: string) =>
  pagedQuery(['project', projectId, 'revisions', key], (cursor, signal) => {
    const params = {
      path: { projectId, key },
      query: { limit: 50, cursor, content: 'false', changes: 'true' },
    } as const;
    return dataOf(api.GET('/v1/projects/{projectId}/configs/{key}/revisions', { params, signal }));
  });

export const schemaQuery = (schemaId: string) =>
  queryOptions({
    queryKey: ['schema', schemaId],
    queryFn: ({ signal }) => dataOf(api.GET('/v1/schemas/{schemaId}', { params: { path: { schemaId } }, signal })),
  });

export const schemaVersionQuery = (schemaId: string, version: number) =>
  queryOptions({
    queryKey: ['schema', schemaId, 'version', version],
    staleTime: Infinity,
    queryFn: ({ signal }) =>
      dataOf(api.GET('/v1/schemas/{schemaId}/versions/{version}', { params: { path: { schemaId, version } }, signal })),
  });

export const schemaVersionsQuery = (schemaId: string) =>
  pagedQuery(['schema', schemaId, 'versions'], (cursor, signal) => {
    const params = { path: { schemaId }, query: { limit: 20, cursor, content: 'false' as const } };
    return dataOf(api.GET('/v1/schemas/{schemaId}/versions', { params, signal }));
  });

/** With `projectId`, lists only the schemas that this project owns. */
export const schemasQuery = (q = '', projectId?: string) =>
  filteredPagedQuery(['schemas', projectId, q], (cursor, signal) => {
    const query = { ...byName, limit: 100, cursor, ...(q && { q }), ...(projectId && { projectId }) };
    return dataOf(api.GET('/v1/schemas', { params: { query }, signal }));
  });

export const changesetsQuery = (projectId: string) =>
  pagedQuery(['project', projectId, 'changesets'], (cursor, signal) =>
    dataOf(api.GET('/v1/changesets', { params: { query: { limit: 20, cursor, projectId } }, signal })),
  );

export const changesetQuery = (changesetId: string) =>
  queryOptions({
    queryKey: ['changeset', changesetId],
    ...expensive,
    queryFn: ({ signal }) =>
      dataOf(api.GET('/v1/changesets/{changesetId}', { params: { path: { changesetId } }, signal })),
  });

type Webhook = ApiSchemas['WebhookDto'];

/** A Retry-After hold and an old secret expire without a log entry, so only polling notices their end. */
const hasTimedState = ({ retryAfter, previousSecretUntil }: Webhook): boolean =>
  Boolean(retryAfter ?? previousSecretUntil);

export const webhooksQuery = (projectId: string) =>
  queryOptions({
    queryKey: ['project', projectId, 'webhooks'],
    ...polled<readonly Webhook[]>((webhooks) => (webhooks?.some(hasTimedState) ? 'slow' : 'never')),
    queryFn: ({ signal }) =>
      fetchAllPages((cursor) => {
        const params = { path: { projectId }, query: { limit: 200, cursor } };
        return dataOf(api.GET('/v1/projects/{projectId}/webhooks', { params, signal }));
      }),
  });

export const webhookQuery = (projectId: string, webhookId: string) =>
  queryOptions({
    queryKey: ['project', projectId, 'webhooks', webhookId],
    ...cheap,
    ...polled<Webhook>((webhook) => (webhook && hasTimedState(webhook) ? 'slow' : 'never')),
    queryFn: ({ signal }) => {
      const params = { path: { projectId, webhookId } };
      return dataOf(api.GET('/v1/projects/{projectId}/webhooks/{webhookId}', { params, signal }));
    },
  });

export const deliveryQuery = (projectId: string, webhookId: string, deliveryId: string) =>
  queryOptions({
    queryKey: ['project', projectId, 'deliveries', webhookId, deliveryId],
    queryFn: ({ signal }) => {
      const params = { path: { projectId, webhookId, deliveryId } };
      const route = '/v1/projects/{projectId}/webhooks/{webhookId}/deliveries/{deliveryId}';
      return dataOf(api.GET(route, { params, signal }));
    },
  });

export const deliveriesQuery = (projectId: string, webhookId: string) => ({
  ...pagedQuery(['project', projectId, 'deliveries', webhookId], (cursor, signal) => {
    const params = { path: { projectId, webhookId }, query: { limit: 20, cursor } };
    return dataOf(api.GET('/v1/projects/{projectId}/webhooks/{webhookId}/deliveries', { params, signal }));
  }),
  ...cheap,
});

export type AuditFilter = Omit<NonNullable<paths['/v1/audit']['get']['parameters']['query']>, 'limit' | 'cursor'>;

export const auditLogQuery = (filter: AuditFilter) => ({
  ...filteredPagedQuery(['audit', filter], (cursor, signal) =>
    dataOf(api.GET('/v1/audit', { params: { query: { limit: 50, cursor, ...filter } }, signal })),
  ),
  ...expensive,
});

export const sessionsQuery = () =>
  pagedQuery(['logins'], (cursor, signal) =>
    dataOf(api.GET('/v1/auth/sessions', { params: { query: { limit: 100, cursor } }, signal })),
  );

export const apiTokensQuery = (userId: string) =>
  pagedQuery(['tokens', userId], (cursor, signal) => {
    const params = { path: { userId }, query: { limit: 100, cursor } };
    return dataOf(api.GET('/v1/users/{userId}/tokens', { params, signal }));
  });

export const usersQuery = (q = '') =>
  filteredPagedQuery(['users', q], (cursor, signal) =>
    dataOf(api.GET('/v1/users', { params: { query: { ...byName, limit: 100, cursor, ...(q && { q }) } }, signal })),
  );
