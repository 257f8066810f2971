// An instance that a halted rollout has brought down drops out of the instance list, so only the rollout still names it.
import type { Api } from '../../../api/api';
import type { ApiSchemas, Page } from '../../../api/api-schemas';
import { ignoreUnsupported } from '../failed-checks';
import { type Rollout, type RolloutSummary, listNames, rolloutId } from './rollout';

type Instance = ApiSchemas['InstancesDto']['items'][number];

/** Deployments rename instances, so older halts would mostly name instances that were replaced. */
const maxHaltAgeMs = 24 * 3_600_000;

/** Returns the config's rollouts that are in progress or were halted recently. */
export async function fetchUnfinishedRollouts(api: Api, projectId: string, key: string): Promise<readonly Rollout[]> {
  const newest = await api.get<Page<RolloutSummary>>('/v1/rollouts', { projectId }).catch(ignoreUnsupported);
  const unfinished = (newest?.items ?? [])
    .filter(({ state, keys }) => state !== 'finished' && keys.includes(key))
    .filter(({ endedAt }) => endedAt === null || Date.now() - Date.parse(endedAt) < maxHaltAgeMs);
  return Promise.all(unfinished.map(({ requestId }) => api.get<Rollout>(`/v1/rollouts/${requestId}`)));
}

/** Names the instances that had a halted change, and are missing from `connected` or have not recovered. */
export function describeFormerHolders(rollout: Rollout, connected: readonly Instance[]): readonly string[] {
  const connectedNames = new Set(connected.map(({ app, instance }) => `${app}/${instance}`));
  const holders = rollout.apps.flatMap(({ app, instances }) => instances.map(({ instance }) => `${app}/${instance}`));
  const gone = holders.filter((name) => !connectedNames.has(name));
  const failing = rollout.recovery?.failing.filter((name) => connectedNames.has(name)) ?? [];
  const describe = (status: string, names: readonly string[]): readonly string[] =>
    names.length === 0
      ? []
      : [
          `${status} after the halt of rollout ${rolloutId(rollout)}: ${listNames(names)}. Check that they were restarted or replaced.`,
        ];
  return [...describe('Not connected', gone), ...describe('Still failing', failing)];
}
