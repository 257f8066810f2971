import { formatApp, groupByInstance } from '@config-guardian/values';
import { useInfiniteQuery, useQueries } from '@tanstack/react-query';
import type { ApiSchemas } from '../../api/client';
import { polled } from '../../api/freshness';
import { configsQuery, instancesQuery } from '../../api/queries';
import { untrackedReadsNote } from '../../editing/publishing/connected-instances';
import { describeApp } from '../../ui/app-names';
import { QueryView, combineQueries } from '../../ui/query-view';
import { Empty } from '../../ui/empty';
import { EnvironmentBadge } from '../../ui/environment';
import { type Project, type ProjectFamily, useCompleteFamily } from '../../ui/project-family';
import { StatusBadge } from '../../ui/status-badge';
import { Table, TimeCell } from '../../ui/table';
import { UserText } from '../../ui/user-text';
import { useFailuresElsewhere } from '../change-health/app-status';

type Process = ApiSchemas['InstanceDto'];
type Config = ApiSchemas['ConfigDto'];
type Instances = ApiSchemas['InstancesDto'];

/** Lists the instances that use a config. Services rarely read a base project, so there it covers all environments. */
export function UsedByTab({ current }: { current: Config }) {
  return (
    <QueryView query={useCompleteFamily(current.projectId)}>
      {(family) => <FamilyInstances family={family} current={current} />}
    </QueryView>
  );
}

function FamilyInstances({ family, current }: { family: ProjectFamily; current: Config }) {
  const coversEnvironments = family.current.parentId === null && family.hasEnvironments;
  const projects = coversEnvironments ? family.accessible.toReversed() : [family.current];
  const results = useQueries({
    queries: projects.map(({ id }) => ({ ...instancesQuery(id, current.key), ...polled('fast') })),
  });
  const lists = results.flatMap(({ data }) => data ?? []);
  const processes = lists.flatMap(({ items }) => items);
  const unreachableNodes = [...new Set(lists.flatMap((list) => list.unreachableNodes))];
  const scopeNote = coversEnvironments && 'This covers base and the environments in which you have a role.';
  return (
    <QueryView query={combineQueries(results)}>
      {() => (
        <>
          {unreachableNodes.length > 0 && (
            <p className="error">Instances on unreachable nodes are not listed: {unreachableNodes.join(', ')}</p>
          )}
          {processes.length === 0 ? (
            <Empty icon="cluster" title="No subscribed instances">
              Services that use the SDK or cg agent appear here, with the version they are running. {untrackedReadsNote}{' '}
              {scopeNote}
            </Empty>
          ) : (
            <p className="hint">
              These instances subscribe to this config or to its whole project, so some may never read it.{' '}
              {untrackedReadsNote} {scopeNote}
            </p>
          )}
          {processes.some(({ lost, handlesSigterm }) => lost && !handlesSigterm) && (
            <p className="hint">
              A plain process must turn SIGTERM into an ordinary exit, or each restart lists it as disconnected.
            </p>
          )}
          {processes.length > 0 && (
            <Table
              columns={[coversEnvironments && 'Environment', 'Service', 'Instance', 'API key', 'Status', 'Connected']}
            >
              {projects.map((project, index) => {
                const instances = lists[index];
                return (
                  instances?.items[0] && (
                    <ProjectRows
                      key={project.id}
                      {...{ project, instances, current }}
                      showsEnvironment={coversEnvironments}
                    />
                  )
                );
              })}
            </Table>
          )}
        </>
      )}
    </QueryView>
  );
}

interface ProjectRowsProps {
  readonly project: Project;
  readonly instances: Instances;
  readonly current: Config;
  readonly showsEnvironment: boolean;
}

/**
 * The instances of one environment, and whether each has applied that environment's version. In the API, `lost` means
 * that an instance has disconnected, and `refused` that its API key was rejected.
 */
function ProjectRows({ project, instances: { items, failingApps = [] }, current, showsEnvironment }: ProjectRowsProps) {
  const otherFailures = useFailuresElsewhere(project);
  const isCurrent = project.id === current.projectId;
  // The list is sorted by key, so the config comes first if this environment has it.
  const { data: listed, isError } = useInfiniteQuery({
    ...configsQuery(project.id, { prefix: current.key }),
    enabled: !isCurrent,
  });
  const config = isCurrent ? current : listed?.find(({ key }) => key === current.key);
  const unknownStatus = listed ? 'not in this environment' : isError ? 'unknown' : '…';
  return groupByInstance(items).map((processes) => {
    const [first] = processes;
    // The list of a shared config includes its consumers, whose apps can have the same names.
    const app = formatApp(first);
    return (
      <InstanceRow
        key={JSON.stringify([app, first.instance])}
        processes={processes}
        environment={showsEnvironment ? project : undefined}
        status={config ? describeStatus(processes, config.modIndex) : unknownStatus}
        isFailing={failingApps.includes(app) || otherFailures.some((failure) => failure.app === app)}
      />
    );
  });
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
  /** Set if the table covers several environments. */
  readonly environment: Project | undefined;
  readonly status: string;
  readonly isFailing: boolean;
}

function InstanceRow({ processes, environment, status, isFailing }: InstanceRowProps) {
  const [{ app, consumer, instance, connectedSince }] = processes;
  const apiKeyNames = new Set(
    processes.map(({ apiKeyName, consumer }) => apiKeyName ?? (consumer ? 'the consumer’s' : 'default')),
  );
  const failures = processes.flatMap((process) => process.failures ?? []);
  const distinctFailures = new Map(failures.map((failure) => [`${failure.key} ${failure.kind}`, failure]));
  const fallbackProblems = new Set(processes.flatMap(({ fallbackProblem }) => fallbackProblem ?? []));
  const lostCount = processes.filter(({ lost }) => lost).length;
  const needsRestart = processes.some(({ lost, unreadKeys = [] }) => !lost && unreadKeys.length > 0);
  const isUnready = processes.some(({ lost, unready }) => !lost && unready);
  return (
    <tr>
      {environment && (
        <td className="col-narrow">
          <EnvironmentBadge project={environment} />
        </td>
      )}
      <td>
        <UserText>{describeApp({ app, consumer })}</UserText>{' '}
        {isFailing && <StatusBadge tone="red">Failing</StatusBadge>}
      </td>
      <td>
        <UserText isCode>{instance}</UserText> {isUnready && <StatusBadge tone="red">Not ready</StatusBadge>}{' '}
        {processes.length > 1 && (
          <span className="hint">
            {processes.length} processes{lostCount > 0 && `, ${lostCount} disconnected`}
          </span>
        )}
        {Array.from(fallbackProblems, (problem) => (
          <div key={problem} className="error">
            Its fallback file is {problem}, so a start during an outage may fail. See its log.
          </div>
        ))}
      </td>
      <td data-label="API key">{[...apiKeyNames].join(', ')}</td>
      <td className="col-narrow">
        {needsRestart ? <StatusBadge tone="orange">Waiting for a restart</StatusBadge> : status}
        {Array.from(distinctFailures, ([id, { key, kind }]) => (
          <div key={id} className="error">
            failed on <UserText isCode>{key}</UserText> ({kind})
          </div>
        ))}
      </td>
      <TimeCell time={connectedSince} label="Connected" />
    </tr>
  );
}
