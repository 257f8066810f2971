import { describeDistanceFromOnset, stageOfEnvironment } from '@config-guardian/values';
import { queryOptions } from '@tanstack/react-query';
import type { Activity, ActivityFilter } from './activity';
import { polled } from './freshness';
import { api, type ApiSchemas, dataOf } from './client';

/** Whether the health of a change can still change. A restart starts another watch. */
const isWatched = ({ health }: Activity): boolean =>
  health?.state === 'watching' || health?.state === 'worse' || health?.reason === 'not-read';

/** Development and test environments raise no alarm, because Ctrl-C on a laptop looks like a crash. */
export const raisesAlarms = ({ environment }: Activity['places'][number]): boolean =>
  stageOfEnvironment(environment) !== 'development';

type Failure = Pick<ApiSchemas['AppHealthDto'], 'app' | 'projectId' | 'failedAt'>;

/** For example, `published 84 seconds before the failure`. */
export function describeSuspectDistance(
  { at, health }: Activity,
  { app, projectId, failedAt }: Failure,
): string | undefined {
  const { restartedAt } = health?.apps.find((it) => it.app === app && it.projectId === projectId) ?? {};
  return failedAt === undefined ? undefined : describeDistanceFromOnset({ publishedAt: at, restartedAt, failedAt });
}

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
    ...polled<readonly Activity[]>((changes) => (changes?.some(isWatched) ? 'slow' : 'never')),
  });

/** The suspects of all ongoing failures that the user can see. `HealthAlerts` polls them on every screen. */
export const suspectsQuery = () => ({
  ...changeHealthQuery({ worse: true, limit: 200 }),
  staleTime: 5_000,
  ...polled('never'),
});
