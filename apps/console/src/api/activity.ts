import { queryOptions } from '@tanstack/react-query';
import { api, type ApiSchemas, dataOf } from './client';
import { filteredPagedQuery } from './queries';

export type Activity = ApiSchemas['ActivityDto'];
export type RolloutActivity = ApiSchemas['ActivityRolloutDto'];
export type FeedEntry = Activity | RolloutActivity;

export const isChange = (entry: FeedEntry): entry is Activity => 'items' in entry;

export const describeActivity = ({ title, items, configs }: Activity): string =>
  title ?? (configs === 1 ? String(items[0]?.key) : `${configs} configs`);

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

/** The activity feed: the active rollouts, and then changes and rollout events, newest first. */
export const activityQuery = (filter: ActivityFilter) =>
  filteredPagedQuery<FeedEntry>(['activity', filter], async (cursor, signal) => {
    const query = { ...filter, limit: 30, cursor, rollouts: true };
    const page = await dataOf(api.GET('/v1/activity', { params: { query }, signal }));
    const { items, nextCursor, activeRollouts = [], rolloutEvents = [] } = page;
    return {
      items: [...activeRollouts, ...[...items, ...rolloutEvents].sort((a, b) => b.index - a.index)],
      nextCursor,
    };
  });

/** Whether the feed lacks the changes of a deleted project or environment. */
export const omitsDeletedProjectsQuery = (filter: ActivityFilter) =>
  queryOptions({
    queryKey: ['projects', 'omitted from activity', filter],
    queryFn: async ({ signal }) => {
      const page = await dataOf(api.GET('/v1/activity', { params: { query: { ...filter, limit: 1 } }, signal }));
      return page.omitsDeletedProjects === true;
    },
  });

/** Only the owner of a shared config can reverse such a change. */
export const changesOnlyCopies = ({ items }: Pick<Activity, 'items'>): boolean =>
  items.length > 0 && items.every(({ source }) => source !== undefined);
