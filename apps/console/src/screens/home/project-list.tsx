import { useInfiniteQuery, useQueries } from '@tanstack/react-query';
import { Link, useNavigate } from '@tanstack/react-router';
import { Fragment } from 'react';
import { formatProcessCount } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/client';
import { lastChangesQuery, overviewQuery } from '../../api/overview';
import { lastEnvironmentOf } from '../../shell/last-environment';
import { byStage, EnvironmentBadge, environmentNameOf, listedNameOf } from '../../ui/environment';
import { Filter } from '../../ui/filter';
import { Icon } from '../../ui/icons';
import { LoadMore } from '../../ui/load-more';
import { Person } from '../../ui/people';
import { QueryView } from '../../ui/query-view';
import { RelativeTime } from '../../ui/relative-time';
import { UserText } from '../../ui/user-text';
import { areAllWorking, type FailingApp, listFailingApps, useFailuresElsewhere } from '../change-health/app-status';
import { HomeSection } from './home-section';
import type { ProjectGroup } from './project-groups';
import { toGroups } from './project-groups';

type Status = ApiSchemas['ProjectStatusDto'];

const maxUnfilteredProjects = 10;

type LastChange = ApiSchemas['LastChangeDto'];
const batchSize = 100;

/** Loads the latest change in each project. The project list renders without waiting for the result. */
function useLastChanges(projectIds: readonly string[]): ReadonlyMap<string, LastChange> {
  const batches = Array.from({ length: Math.ceil(projectIds.length / batchSize) }, (_, batch) =>
    projectIds.slice(batch * batchSize, (batch + 1) * batchSize),
  );
  return useQueries({
    queries: batches.map(lastChangesQuery),
    combine: (results) =>
      new Map(results.flatMap(({ data }) => data?.items ?? []).map((change) => [change.projectId, change])),
  });
}

const listFailures = (project: ApiSchemas['ProjectOverviewDto']): readonly FailingApp[] =>
  project.environments.flatMap(({ id, environment, connections: { failingApps = [] } }) =>
    failingApps.map((app) => ({
      app,
      place: { projectId: id, projectName: project.parentName ?? project.name, environment },
    })),
  );

export function ProjectList({ q }: { q: string }) {
  const navigate = useNavigate();
  const list = useInfiniteQuery(overviewQuery(q));
  const lastChanges = useLastChanges(list.data?.map(({ id }) => id) ?? []);
  const unreachableNodes = [...new Set(list.data?.flatMap((project) => project.unreachableNodes))];
  const knownFailures = list.data?.flatMap(listFailures) ?? [];
  return (
    <HomeSection title="Projects" className="home-projects">
      {(q !== '' || (list.data?.length ?? 0) > maxUnfilteredProjects) && (
        <Filter
          label="Filter projects"
          placeholder="Filter by name or description"
          value={q}
          onChange={(text) => void navigate({ to: '/', search: { q: text }, replace: true })}
        />
      )}
      {unreachableNodes.length > 0 && (
        <div role="status">{unreachableNodes.join(', ')} did not respond, so connected services may be missing.</div>
      )}
      <QueryView query={list}>
        {(projects) => (
          <>
            {projects.length === 0 && <p className="home-meta">No matching projects</p>}
            {toGroups(projects).map((group) => (
              <Fragment key={group.key}>
                {group.title !== undefined && <GroupHeading group={group} />}
                <ul className="home-list">
                  {group.projects.map((project) => (
                    <ProjectRow
                      key={project.id}
                      project={project}
                      lastChange={lastChanges.get(project.id)}
                      knownFailures={knownFailures}
                    />
                  ))}
                </ul>
              </Fragment>
            ))}
          </>
        )}
      </QueryView>
      <LoadMore {...list} />
    </HomeSection>
  );
}

const GroupHeading = ({ group: { key, title, teamId } }: { group: ProjectGroup }) => (
  <h3 className="home-group" data-failing={key === 'failing' || undefined}>
    {teamId === undefined ? (
      title
    ) : (
      <Link to="/teams/$teamId" params={{ teamId }}>
        <Icon name="teams" size={14} />
        <UserText>{title}</UserText>
      </Link>
    )}
  </h3>
);

function ProjectRow({
  project,
  lastChange,
  knownFailures,
}: {
  knownFailures: readonly FailingApp[];
  lastChange: LastChange | undefined;
  project: ApiSchemas['ProjectOverviewDto'];
}) {
  const statuses = project.environments.toSorted(byStage);
  const used = statuses.filter(
    ({ connections }) =>
      connections.instanceCount > 0 || connections.apiKeyUsedAt !== null || connections.failingApps?.length > 0,
  );
  const badges = statuses.filter(
    (status) => status.environment !== null || status.isProtected || status.requiresRollouts,
  );
  return (
    <li>
      <div className="home-line">
        <Link
          className="home-link"
          to="/projects/$projectId/configs"
          params={{ projectId: lastEnvironmentOf(project.id, statuses) }}
        >
          <UserText>{listedNameOf(project)}</UserText>
        </Link>
        <span className="home-line">
          {badges.map((status) => (
            <span key={status.id} className="home-environment">
              <EnvironmentBadge project={status} />
              {status.isProtected && (
                <span role="img" aria-label="Protected" title="Protected: changes need approval">
                  <Icon name="protection" size={14} />
                </span>
              )}
              {status.requiresRollouts && (
                <span role="img" aria-label="Rollouts required" title="Rollouts required">
                  <Icon name="rollouts" size={14} />
                </span>
              )}
            </span>
          ))}
        </span>
      </div>
      {project.description && (
        <div className="home-description clipped">
          <UserText>{project.description}</UserText>
        </div>
      )}
      {lastChange && (
        <div className="home-description">
          <UserText isCode>{lastChange.key}</UserText>
          {lastChange.environment !== undefined && (
            <>
              {' '}
              in <UserText>{lastChange.environment}</UserText>
            </>
          )}{' '}
          by <Person id={lastChange.createdBy} name={lastChange.createdByName} />,{' '}
          <RelativeTime time={lastChange.createdAt} />
        </div>
      )}
      {used.map((status) => (
        <Services
          key={status.id}
          status={status}
          showsEnvironment={statuses.length > 1}
          knownFailures={knownFailures}
        />
      ))}
    </li>
  );
}

interface ServicesProps {
  readonly status: Status;
  readonly showsEnvironment: boolean;
  readonly knownFailures: readonly FailingApp[];
}

function Services({ status, showsEnvironment, knownFailures }: ServicesProps) {
  const { instanceCount, apps, appCount, apiKeyUsedAt } = status.connections;
  const failingApps = listFailingApps(status.connections, useFailuresElsewhere(status, knownFailures));
  const isWorking = failingApps.length === 0 && areAllWorking(status.connections);
  return (
    <div
      className="home-services"
      data-connected={instanceCount > 0 || undefined}
      data-working={isWorking || undefined}
      data-failing={failingApps.length > 0 || undefined}
    >
      {showsEnvironment && (
        <>
          <UserText>{environmentNameOf(status)}</UserText>:{' '}
        </>
      )}
      {failingApps.length > 0 && (
        <strong className="error">
          <UserText>{failingApps.join(', ')}</UserText> failing.{' '}
        </strong>
      )}
      {instanceCount > 0 ? (
        <>
          {formatProcessCount(instanceCount)} of <UserText>{apps.join(', ')}</UserText>
          {appCount > apps.length && ` and ${appCount - apps.length} more`}
          {isWorking && ', working'}
        </>
      ) : (
        apiKeyUsedAt !== null && (
          <>
            API key used <RelativeTime time={apiKeyUsedAt} />
          </>
        )
      )}
    </div>
  );
}
