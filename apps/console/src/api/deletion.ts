import { queryOptions } from '@tanstack/react-query';
import type { Shapes } from './client';
import { api, askFor, dataOf } from './client';
import { pages } from './queries';

export type DeletionPreview = Shapes['DeletionPreviewDto'];

/** Previews what deleting the resource at `path` would remove. Never cached. */
export const deletionPreview = (path: string) =>
  queryOptions({
    queryKey: ['deletion', path],
    staleTime: 0,
    gcTime: 0,
    // Older nodes do not support `dryRun`. The precondition on version 0 never matches, so they delete nothing either.
    queryFn: ({ signal }) =>
      askFor<DeletionPreview>(`${path}?dryRun=true`, { method: 'DELETE', headers: { 'If-Match': '"0"' }, signal }),
  });

/** The deleted projects that the user can restore. */
export const deletedProjects = () =>
  pages(['projects', { deleted: true }], (cursor, signal) =>
    dataOf(api.GET('/v1/projects', { params: { query: { limit: 100, cursor, deleted: true } }, signal })),
  );

export const deletedConfigs = (projectId: string) =>
  pages(['project', projectId, 'configs', { deleted: true }], (cursor, signal) => {
    const params = { path: { projectId }, query: { limit: 50, cursor, deleted: true } };
    return dataOf(api.GET('/v1/projects/{projectId}/configs', { params, signal }));
  });

/** System administrators only. */
export const deletedSchemas = () =>
  pages(['schemas', { deleted: true }], (cursor, signal) =>
    dataOf(api.GET('/v1/schemas', { params: { query: { limit: 100, cursor, deleted: true } }, signal })),
  );

export const deletedWebhooks = (projectId: string) =>
  pages(['project', projectId, 'webhooks', { deleted: true }], (cursor, signal) => {
    const params = { path: { projectId }, query: { limit: 100, cursor, deleted: true } };
    return dataOf(api.GET('/v1/projects/{projectId}/webhooks', { params, signal }));
  });

export const deletedUsers = () =>
  pages(['users', { deleted: true }], (cursor, signal) =>
    dataOf(api.GET('/v1/users', { params: { query: { limit: 100, cursor, deleted: true } }, signal })),
  );
