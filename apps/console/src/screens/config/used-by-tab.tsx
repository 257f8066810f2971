import { groupByInstance } from '@config-guardian/values';
import { useQuery } from '@tanstack/react-query';
import type { ApiSchemas } from '../../api/client';
import { instancesQuery, projectQuery } from '../../api/queries';
import { untrackedReadsNote } from '../../editing/publishing/connected-instances';
import { QueryView } from '../../ui/query-view';
import { Empty } from '../../ui/empty';
import { RelativeTime } from '../../ui/relative-time';
import { StatusBadge } from '../../ui/status-badge';
import { Table } from '../../ui/table';
import { UserText } from '../../ui/user-text';
import { useFailuresElsewhere } from '../change-health/app-status';

type Process = ApiSchemas['InstanceDto'];

/**
 * Lists the connected instances, and whether each has applied this version. In the API, `lost` means that an instance
 * has disconnected, and `refused` that its API key was rejected.
 */
export function UsedByTab({ current }: { current: ApiSchemas['ConfigDto'] }) {
  const query = useQuery({ ...instancesQuery(current.projectId, current.key), refetchInterval: 3_000 });
  const { data: project } = useQuery(projectQuery(current.projectId));
  const otherFailures = useFailuresElsewhere(project);
  return (
    <QueryView query={query}>
      {({ items, unreachableNodes, failingApps = [] }) =>
        items.length === 0 ? (
          <Empty icon="cluster" title="No subscribed instances">
            Services that use the SDK or cg agent appear here, with the version they are running. {untrackedReadsNote}
          </Empty>
        ) : (
          <>
            <p className="hint">
              These instances subscribe to this config or to its whole project, so some may never read it.{' '}
              {untrackedReadsNote}
            </p>
            {unreachableNodes.length > 0 && (
              <p className="error">Instances on unreachable nodes are not listed: {unreachableNodes.join(', ')}</p>
            )}
            {items.some(({ lost }) => lost) && (
              <p className="hint">
                A plain process must turn SIGTERM into an ordinary exit, or each restart lists it as disconnected.
              </p>
            )}
            <Table columns={['Service', 'Instance', 'API key', 'Status', 'Connected']}>
              {groupByInstance(items).map((processes) => (
                <InstanceRow
                  key={JSON.stringify([processes[0].app, processes[0].instance])}
                  processes={processes}
                  modIndex={current.modIndex}
                  isFailing={
                    failingApps.includes(processes[0].app) || otherFailures.some(({ app }) => app === processes[0].app)
                  }
                />
              ))}
            </Table>
          </>
        )
      }
    </QueryView>
  );
}

/** An instance has the least advanced status of its processes. */
function describeStatus(processes: readonly Process[], modIndex: number): string {
  const connected = processes.filter(({ lost }) => !lost);
  if (connected.length === 0) return 'disconnected';
  const outdated = connected.filter(({ appliedIndex }) => appliedIndex < modIndex);
  if (outdated.some(({ refused }) => refused)) return 'needs the new API key';
  return outdated.length > 0 ? 'not delivered yet' : 'up to date';
}

interface InstanceRowProps {
  /** The oldest one is first. */
  readonly processes: readonly [Process, ...Process[]];
  readonly modIndex: number;
  readonly isFailing: boolean;
}

function InstanceRow({ processes, modIndex, isFailing }: InstanceRowProps) {
  const [{ app, instance, connectedSince }] = processes;
  const apiKeyNames = new Set(processes.map(({ apiKeyName }) => apiKeyName ?? 'default'));
  const failures = processes.flatMap((process) => process.failures ?? []);
  const distinctFailures = new Map(failures.map((failure) => [`${failure.key} ${failure.kind}`, failure]));
  const lostCount = processes.filter(({ lost }) => lost).length;
  const needsRestart = processes.some(({ lost, unreadKeys = [] }) => !lost && unreadKeys.length > 0);
  return (
    <tr>
      <td>
        <UserText>{app}</UserText> {isFailing && <StatusBadge tone="red">Failing</StatusBadge>}
      </td>
      <td>
        <UserText isCode>{instance}</UserText>{' '}
        {processes.length > 1 && (
          <span className="hint">
            {processes.length} processes{lostCount > 0 && `, ${lostCount} disconnected`}
          </span>
        )}
      </td>
      <td data-label="API key">{[...apiKeyNames].join(', ')}</td>
      <td className="col-narrow">
        {needsRestart ? (
          <StatusBadge tone="orange">Waiting for a restart</StatusBadge>
        ) : (
          describeStatus(processes, modIndex)
        )}
        {Array.from(distinctFailures, ([id, { key, kind }]) => (
          <div key={id} className="error">
            failed on <UserText isCode>{key}</UserText> ({kind})
          </div>
        ))}
      </td>
      <td className="col-narrow" data-label="Connected">
        <RelativeTime time={connectedSince} />
      </td>
    </tr>
  );
}
