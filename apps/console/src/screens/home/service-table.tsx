import { useInfiniteQuery, useQueries } from '@tanstack/react-query';
import { Link, useNavigate } from '@tanstack/react-router';
import type { ApiSchemas } from '../../api/client';
import { lastChangesQuery, overviewQuery } from '../../api/overview';
import { lastEnvironmentOf } from '../../shell/last-environment';
import { byStage, listedNameOf } from '../../ui/environment';
import { Filter } from '../../ui/filter';
import { Icon } from '../../ui/icons';
import { PagedView } from '../../ui/load-more';
import { RelativeTime } from '../../ui/relative-time';
import { revealBidiControls, UserText } from '../../ui/user-text';
import { type FailingApp, failuresElsewhere, listFailingApps, useSuspectedApps } from '../change-health/app-status';
import { type CurrentWork, useCurrentWork } from './current-work';
import { HomeSection } from './home-section';
import { healthOf } from './production-health';
import { type ProjectGroup, toGroups } from './project-groups';
import { ServiceWork } from './service-work';
import './service-table.css';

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

const columns = ['Project', 'Production', 'Running or waiting', 'Last change'];

export function ServiceTable({ q }: { readonly q: string }) {
  const navigate = useNavigate();
  const list = useInfiniteQuery(overviewQuery(q));
  const work = useCurrentWork();
  const lastChanges = useLastChanges(list.data?.map(({ id }) => id) ?? []);
  const unreachableNodes = [...new Set(list.data?.flatMap((project) => project.unreachableNodes))];
  const failures = [...(list.data?.flatMap(listFailures) ?? []), ...useSuspectedApps()];
  const filter = (q !== '' || (list.data?.length ?? 0) > maxUnfilteredProjects) && (
    <Filter
      label="Filter projects"
      placeholder="Filter"
      value={q}
      onChange={(text) => void navigate({ to: '/', search: { q: text }, replace: true })}
    />
  );
  return (
    <HomeSection title="Projects" className="home-projects" link={filter}>
      {unreachableNodes.length > 0 && (
        <div role="status">{unreachableNodes.join(', ')} did not respond, so connected services may be missing.</div>
      )}
      <PagedView query={list}>
        {(projects) =>
          projects.length === 0 ? (
            <p className="home-meta">No matching projects</p>
          ) : (
            <table className="services">
              <thead>
                <tr>
                  {columns.map((column) => (
                    <th key={column}>{column}</th>
                  ))}
                </tr>
              </thead>
              {toGroups(projects).map((group) => (
                <tbody key={group.key}>
                  {group.title !== undefined && <GroupHeading group={group} />}
                  {group.projects.map((project) => (
                    <ServiceRow
                      key={project.id}
                      project={project}
                      lastChange={lastChanges.get(project.id)}
                      failures={failures}
                      work={work}
                    />
                  ))}
                </tbody>
              ))}
            </table>
          )
        }
      </PagedView>
    </HomeSection>
  );
}

const GroupHeading = ({ group: { title, teamId } }: { readonly group: ProjectGroup }) => (
  <tr className="service-group">
    <th scope="rowgroup" colSpan={columns.length}>
      {teamId === undefined ? (
        title
      ) : (
        <Link to="/teams/$teamId" params={{ teamId }}>
          <Icon name="teams" size={14} />
          <UserText>{title}</UserText>
        </Link>
      )}
    </th>
  </tr>
);

interface ServiceRowProps {
  readonly project: ApiSchemas['ProjectOverviewDto'];
  readonly lastChange: LastChange | undefined;
  /** The failing apps of all projects. */
  readonly failures: readonly FailingApp[];
  readonly work: CurrentWork;
}

function ServiceRow({ project, lastChange, failures, work }: ServiceRowProps) {
  const statuses = project.environments.toSorted(byStage);
  const health = healthOf(statuses, (status) =>
    listFailingApps(status.connections, failuresElsewhere(status, failures)),
  );
  const name = listedNameOf(project);
  const isUnusedTemplate = project.isTemplate === true && health.state === 'unused';
  return (
    <tr>
      <th scope="row">
        <Link
          className="clipped"
          to="/projects/$projectId/configs"
          params={{ projectId: lastEnvironmentOf(project.id, statuses) }}
          title={revealBidiControls([name, project.description].filter(Boolean).join('\n'))}
        >
          <UserText>{name}</UserText>
        </Link>
      </th>
      <td>
        {!isUnusedTemplate && (
          <span className="service-health" data-state={health.state}>
            <UserText>{health.text}</UserText>
          </span>
        )}
      </td>
      <td>
        <ServiceWork statuses={statuses} work={work} />
      </td>
      <td>{lastChange && <LastChangeLink change={lastChange} />}</td>
    </tr>
  );
}

function LastChangeLink({ change }: { readonly change: LastChange }) {
  const { projectId, key, environment, createdAt, createdByName } = change;
  const details = [key, environment && `in ${environment}`, createdByName && `by ${createdByName}`];
  return (
    <Link
      className="service-change"
      to="/activity"
      search={{ where: projectId }}
      title={revealBidiControls(details.filter(Boolean).join(' '))}
    >
      <span className="clipped">
        <UserText>{key}</UserText>
      </span>
      <RelativeTime time={createdAt} />
    </Link>
  );
}
