import type { Span } from '../screens/activity/activity-search';
import { beginOf } from '../screens/activity/activity-search';
import type { Shapes } from './client';
import { api, dataOf } from './client';
import { filteredPages } from './queries';

export type Activity = Shapes['ActivityDto'];

export interface ActivityFilter {
  /** A project (including its environments) or a single environment. Defaults to everything the user can see. */
  readonly projectId: string | undefined;
  readonly actorId: string | undefined;
  readonly last: Span | undefined;
}

/** The activity feed, newest first. */
export const activity = ({ projectId, actorId, last }: ActivityFilter) =>
  filteredPages(['activity', { projectId, actorId, last }], (cursor, signal) => {
    const query = {
      ...{ limit: 30, cursor },
      ...(projectId && { projectId }),
      ...(actorId && { actorId }),
      ...(last && { since: beginOf(last) }),
    };
    return dataOf(api.GET('/v1/activity', { params: { query }, signal }));
  });
