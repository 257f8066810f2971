import type { TimeRange } from '../screens/activity/activity-search';
import { startOfTimeRange } from '../screens/activity/activity-search';
import type { ApiSchemas } from './client';
import { api, dataOf } from './client';
import { filteredPagedQuery } from './queries';

export type Activity = ApiSchemas['ActivityDto'];

export interface ActivityFilter {
  /** A project (including its environments) or a single environment. Defaults to everything the user can see. */
  readonly projectId?: string | undefined;
  readonly actorId?: string | undefined;
  readonly production?: boolean | undefined;
  readonly last?: TimeRange | undefined;
}

/** The activity feed, newest first. */
export const activityQuery = ({ projectId, actorId, production, last }: ActivityFilter) =>
  filteredPagedQuery(['activity', { projectId, actorId, production, last }], (cursor, signal) => {
    const query = {
      limit: 30,
      cursor,
      ...(projectId && { projectId }),
      ...(actorId && { actorId }),
      ...(production && { production }),
      ...(last && { since: startOfTimeRange(last) }),
    };
    return dataOf(api.GET('/v1/activity', { params: { query }, signal }));
  });
