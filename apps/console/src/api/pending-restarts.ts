import { queryOptions } from '@tanstack/react-query';
import type { ApiSchemas } from './client';
import { polled } from './freshness';
import { instancesQuery } from './queries';

export type AppRestarts = ApiSchemas['AppRestartsDto'];

/** A config that an app uses only after a restart. With `turns`, its instances restart by themselves. */
export type PendingRestart = ApiSchemas['PendingRestartDto'] & { readonly turns?: AppRestarts };

/** Instances report a pending restart a few seconds after a change, and no event announces it. */
const reportDelayMs = 15_000;

/** Turns are listed even if no instance is pending, as when the last one has failed. */
export function selectRestarts({
  pendingRestarts = [],
  restarts = [],
}: Pick<ApiSchemas['InstancesDto'], 'pendingRestarts' | 'restarts'>): readonly PendingRestart[] {
  const inTurns = restarts.flatMap((turns) =>
    turns.keys.map((key) => ({
      ...turns,
      key,
      pendingCount: turns.waitingCount,
      instanceCount: turns.totalCount,
      turns,
    })),
  );
  const manual = pendingRestarts.filter(
    ({ key, app, consumer }) => !inTurns.some((it) => it.key === key && it.app === app && it.consumer === consumer),
  );
  return [...inTurns, ...manual];
}

export const turnsOf = (restarts: readonly PendingRestart[]): readonly AppRestarts[] => [
  ...new Set(restarts.flatMap(({ turns }) => turns ?? [])),
];

interface RestartScope {
  readonly projectId: string;
  /** Defaults to all configs. */
  readonly key?: string | undefined;
  /** The time of the latest change, if it is known. */
  readonly changedAt?: string | undefined;
}

/** The configs whose current value an app uses only after a restart. */
export const pendingRestartsQuery = ({ projectId, key, changedAt }: RestartScope) =>
  queryOptions({
    ...instancesQuery(projectId, key),
    select: selectRestarts,
    ...polled<ApiSchemas['InstancesDto']>((data) => {
      const isRecent = changedAt !== undefined && Date.now() - Date.parse(changedAt) < reportDelayMs;
      if (isRecent || data?.restarts?.length) return 'fast';
      return data?.pendingRestarts?.length ? 'normal' : 'slow';
    }),
  });
