import { queryOptions } from '@tanstack/react-query';
import type { ApiSchemas } from './client';
import { instancesQuery } from './queries';

export type PendingRestart = ApiSchemas['PendingRestartDto'];

/** Instances report a pending restart a few seconds after a change, and no event announces it. */
const reportDelayMs = 15_000;
const pollIntervalsMs = { afterChange: 1_500, whilePending: 5_000, idle: 30_000 } as const;

/** Older nodes do not send the field. */
const selectRestarts = ({ pendingRestarts = [] }: ApiSchemas['InstancesDto']): readonly PendingRestart[] =>
  pendingRestarts;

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
    refetchInterval: ({ state }) => {
      if (changedAt !== undefined && Date.now() - Date.parse(changedAt) < reportDelayMs)
        return pollIntervalsMs.afterChange;
      return state.data?.pendingRestarts?.length ? pollIntervalsMs.whilePending : pollIntervalsMs.idle;
    },
  });
