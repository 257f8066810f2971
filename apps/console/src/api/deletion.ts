import { queryOptions } from '@tanstack/react-query';
import { expensive } from './freshness';
import { api, type ApiSchemas, dataOf, requestJson } from './client';
import { pagedQuery } from './queries';

export type DeletionPreview = ApiSchemas['DeletionPreviewDto'];

/** Previews what deleting the resource at `path` would remove. Never cached. */
export const deletionPreviewQuery = (path: string) =>
  queryOptions({
    queryKey: ['deletion', path],
    staleTime: 0,
    gcTime: 0,
    ...expensive,
    queryFn: ({ signal }) => requestJson<DeletionPreview>(`${path}?dryRun=true`, { method: 'DELETE', signal }),
  });

/** Lists the leftovers of a member's role in a project and its environments. Never cached. */
export const memberLeftoversQuery = (projectId: string, userId: string) =>
  queryOptions({
    queryKey: ['deletion', 'leftovers', projectId, userId],
    staleTime: 0,
    gcTime: 0,
    queryFn: ({ signal }) =>
      dataOf(
        api.GET('/v1/projects/{projectId}/roles/{userId}/leftovers', {
          params: { path: { projectId, userId } },
          signal,
        }),
      ),
  });

/** The deleted projects that the user can restore. */
export const deletedProjectsQuery = () =>
  pagedQuery(['projects', { deleted: true }], (cursor, signal) =>
    dataOf(api.GET('/v1/projects', { params: { query: { limit: 100, cursor, deleted: true } }, signal })),
  );

/** The projects that can no longer be restored, but still have a history. Only for system administrators. */
export const erasableProjectsQuery = () =>
  pagedQuery(['erasable-projects'], (cursor, signal) =>
    dataOf(api.GET('/v1/deleted-projects', { params: { query: { limit: 100, cursor } }, signal })),
  );

export const deletedConfigsQuery = (projectId: string) =>
  pagedQuery(['project', projectId, 'configs', { deleted: true }], (cursor, signal) => {
    const params = { path: { projectId }, query: { limit: 50, cursor, deleted: true } };
    return dataOf(api.GET('/v1/projects/{projectId}/configs', { params, signal }));
  });

/** System administrators only. */
export const deletedSchemasQuery = (projectId?: string) =>
  pagedQuery(['schemas', { deleted: true, projectId }], (cursor, signal) =>
    dataOf(api.GET('/v1/schemas', { params: { query: { limit: 100, cursor, deleted: true, projectId } }, signal })),
  );

export const deletedWebhooksQuery = (projectId: string) =>
  pagedQuery(['project', projectId, 'webhooks', { deleted: true }], (cursor, signal) => {
    const params = { path: { projectId }, query: { limit: 100, cursor, deleted: true } };
    return dataOf(api.GET('/v1/projects/{projectId}/webhooks', { params, signal }));
  });

export const deletedUsersQuery = () =>
  pagedQuery(['users', { deleted: true }], (cursor, signal) =>
    dataOf(api.GET('/v1/users', { params: { query: { limit: 100, cursor, deleted: true } }, signal })),
  );
