import { countInstances, formatCount } from '@config-guardian/values';
import { useQueries } from '@tanstack/react-query';
import { instancesQuery } from '../../api/queries';
import { TargetSummary } from '../../ui/target-summary';
import { useProjectFamily } from '../../ui/project-family';
import type { ChangedConfig } from './pending-restarts';
import { toNamedProject, useProjectInfos } from './project-info';
import { useSharesInEffect } from './use-shares-in-effect';

/** Counts the connected service instances of each project. */
function useInstanceCounts(projectIds: readonly string[], key?: string) {
  const results = useQueries({ queries: projectIds.map((id) => instancesQuery(id, key)) });
  return {
    counts: results.map(({ data }) => data && countInstances(data.items.filter(({ lost }) => !lost))),
    failed: results.filter(({ data, error }) => error && !data),
    unreachableNodes: [...new Set(results.flatMap(({ data }) => data?.unreachableNodes ?? []))],
  };
}

/** Whether the projects' instances have loaded: undefined while loading, false on error. Publishing waits for this. */
export function useAreInstancesLoaded(...projectIds: readonly string[]): boolean | undefined {
  const { counts, failed } = useInstanceCounts(projectIds);
  return failed.length > 0 ? false : counts.includes(undefined) ? undefined : true;
}

export const untrackedReadsNote = 'Services that read over plain HTTP, such as Spring and curl, are not seen.';

export interface PublishTargetProps {
  readonly projectId: string;
  /** The projects that change, if that is not only `projectId`. */
  readonly targetIds?: readonly string[] | undefined;
}

/** Counts the instances of other projects that receive these shared configs. Undefined until all have loaded. */
function useConsumerInstanceCount(shares: readonly ChangedConfig[]): number | undefined {
  const sources = new Map(shares.map((share) => [`${share.projectId} ${share.key}`, share]));
  const results = useQueries({
    queries: Array.from(sources.values(), ({ projectId, key }) => instancesQuery(projectId, key)),
  });
  if (results.some(({ data }) => !data)) return undefined;
  const processes = results.flatMap(({ data }) => data?.items ?? []);
  return countInstances(processes.filter(({ consumer, lost }) => consumer !== undefined && !lost));
}

/** Shows the environments that a decision changes, and their connected instances. `configs` adds those of consumers. */
export function PublishTarget({
  projectId,
  targetIds = [projectId],
  configs,
}: PublishTargetProps & { readonly configs?: readonly ChangedConfig[] }) {
  const shares = useSharesInEffect(targetIds, configs);
  const consumerInstances = useConsumerInstanceCount(configs ? shares : []);
  const consumerCount = configs ? new Set(shares.map(({ consumer }) => consumer.projectId)).size : 0;
  const { counts, ...gaps } = useInstanceCounts(targetIds);
  const infos = useProjectInfos(targetIds);
  const family = useProjectFamily(projectId);
  const ownCountOf = (id: string): number | undefined => {
    const count = counts[targetIds.indexOf(id)];
    // An owner without instances must not look unused.
    return count === 0 && shares.some((share) => share.projectId === id) ? undefined : count;
  };
  const targets = [...infos].map(([id, info]) => ({
    ...toNamedProject(info),
    showsBase: family?.hasEnvironments && id === family.parent?.id,
    instances: ownCountOf(id),
  }));
  return (
    <span className="audience" role="group" aria-label="Affected environments">
      <TargetSummary targets={targets} count={targetIds.length} />
      {consumerCount > 0 && (
        <span>
          {consumerInstances !== undefined && `${formatCount(consumerInstances, 'instance')} in `}
          {formatCount(consumerCount, 'linked project')}
        </span>
      )}
      <MissingInstances {...gaps} />
    </span>
  );
}

interface InstanceCountProps {
  readonly projectId: string;
  /** Counts only the instances that may watch this config. */
  readonly configKey?: string;
  /** Formats the instance count. */
  readonly children: (count: number) => string;
}

/** Shows the instance count, or why it is unknown or incomplete. */
export function InstanceCount({ projectId, configKey, children: describe }: InstanceCountProps) {
  const { counts, ...gaps } = useInstanceCounts([projectId], configKey);
  return (
    <span className="hint">
      {counts[0] !== undefined && describe(counts[0])} <MissingInstances {...gaps} />
    </span>
  );
}

export function MissingInstances({
  failed = [],
  unreachableNodes = [],
}: Partial<ReturnType<typeof useInstanceCounts>>) {
  if (failed.length > 0)
    return (
      <span role="alert" className="error">
        Could not load the connected instances.{' '}
        <button type="button" className="link" onClick={() => failed.forEach(({ refetch }) => void refetch())}>
          Try again
        </button>
      </span>
    );
  return (
    unreachableNodes.length > 0 &&
    `(possibly more on nodes that are unreachable or have just started: ${unreachableNodes.join(', ')})`
  );
}
