import type { ApiSchemas } from './client';
import { api, dataOf } from './client';
import { filteredPagedQuery } from './queries';

export type Activity = ApiSchemas['ActivityDto'];

export interface ActivityFilter {
  /** A project (including its environments) or a single environment. Defaults to everything the user can see. */
  readonly projectId?: string | undefined;
  readonly actorId?: string | undefined;
  readonly production?: boolean | undefined;
  readonly environment?: string | undefined;
  readonly key?: string | undefined;
  readonly since?: string | undefined;
  readonly until?: string | undefined;
}

/** The activity feed, newest first. */
export const activityQuery = (filter: ActivityFilter) =>
  filteredPagedQuery(['activity', filter], (cursor, signal) =>
    dataOf(api.GET('/v1/activity', { params: { query: { ...filter, limit: 30, cursor } }, signal })),
  );
