import { stageOfEnvironment } from '@config-guardian/values';
import { queryOptions } from '@tanstack/react-query';
import type { Activity, ActivityFilter } from './activity';
import { api, dataOf } from './client';

/** Instances report at this interval. */
export const healthPollIntervalMs = 5_000;
const badgePollIntervalMs = 15_000;

/** Whether the health of a change can still change. */
const isWatched = ({ health }: Activity): boolean => health?.state === 'watching' || health?.state === 'worse';

/** Development and test environments raise no alarm, because Ctrl-C on a laptop looks like a crash. */
export const raisesAlarms = ({ environment }: Activity['places'][number]): boolean =>
  stageOfEnvironment(environment) !== 'development';

interface HealthFilter extends ActivityFilter {
  readonly index?: number;
  readonly worse?: true;
  readonly limit?: number;
}

/** The latest matching changes, polled while one of them is watched. */
export const changeHealthQuery = (query: HealthFilter) =>
  queryOptions({
    queryKey: ['activity', 'health', query],
    queryFn: async ({ signal }): Promise<readonly Activity[]> =>
      (await dataOf(api.GET('/v1/activity', { params: { query }, signal }))).items,
    staleTime: 0,
    refetchInterval: ({ state }) => (state.data?.some(isWatched) ? badgePollIntervalMs : false),
  });
