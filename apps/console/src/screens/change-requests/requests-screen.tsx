import { Skeleton, Title } from '@mantine/core';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { Link, useParams, useSearch } from '@tanstack/react-router';
import type { ChangeRequestState } from '../../api/change-requests';
import { activeChangeRequestsQuery, changeRequestsQuery, waitingChangeRequestsQuery } from '../../api/change-requests';
import { useProjectFamily } from '../../ui/project-family';
import type { ProjectFamily } from '../../ui/project-family';
import { Empty } from '../../ui/empty';
import { ErrorAlert } from '../../ui/error-alert';
import { Icon } from '../../ui/icons';
import { ButtonLink } from '../../ui/links';
import { LoadMore } from '../../ui/load-more';
import { QueryView } from '../../ui/query-view';
import { Screen } from '../../ui/screen';
import { RequestRows } from './request-rows';
import type { RequestsSearch } from './requests-search';
import { stateNames } from './requests-search';

const filters = [undefined, ...(Object.keys(stateNames) as ChangeRequestState[])];

/** Lists the change requests of a project and its environments, or of all projects that the user can access. */
export function RequestsScreen() {
  const { projectId } = useParams({ strict: false });
  const { state }: RequestsSearch = useSearch({ strict: false });
  const family = useProjectFamily(projectId);
  return (
    <Screen
      title={projectId === undefined ? 'All change requests' : 'Change requests'}
      subtitle="Changes that need approval, are scheduled or expire, across environments."
      actions={
        <ButtonLink
          to={projectId === undefined ? '/requests/rollouts' : '/projects/$projectId/requests/rollouts'}
          params={{ projectId: projectId ?? '' }}
          variant="default"
          leftSection={<Icon name="rollouts" size={16} />}
        >
          Rollouts
        </ButtonLink>
      }
    >
      <nav className="request-filters" aria-label="Status">
        {filters.map((filter) => (
          <Link
            key={filter ?? 'all'}
            to="."
            search={filter ? { state: filter } : {}}
            activeOptions={{ exact: true }}
            replace
          >
            {filter ? stateNames[filter] : 'All'}
          </Link>
        ))}
      </nav>
      {projectId === undefined || family ? (
        <RequestSections key={`${projectId} ${state}`} family={family} state={state} />
      ) : (
        <Skeleton h={240} />
      )}
    </Screen>
  );
}

interface RequestSectionsProps {
  readonly family: ProjectFamily | undefined;
  readonly state: ChangeRequestState | undefined;
}

function RequestSections({ family, state }: RequestSectionsProps) {
  const projectId = family && (family.current.parentId ?? family.current.id);
  const familyIds = family?.accessible.map(({ id }) => id);
  const list = useInfiniteQuery(changeRequestsQuery({ projectId, state }));
  // Loaded separately, because these may be older than many pages of closed change requests.
  const waiting = useQuery(waitingChangeRequestsQuery());
  const active = useQuery(activeChangeRequestsQuery(projectId, undefined, { withEnvironments: true }));
  const actionable =
    waiting.data?.filter(({ projectIds }) => projectIds.some((id) => familyIds?.includes(id) ?? true)) ?? [];
  const rest = active.data?.filter(({ id }) => !actionable.some((other) => other.id === id)) ?? [];
  const sections = [
    { title: 'Needs your attention', requests: actionable },
    { title: 'Running temporary changes', requests: rest.filter(({ isLive }) => isLive) },
    {
      title: 'In progress',
      requests: rest.filter((request) => request.state === 'open' || request.state === 'approved'),
    },
  ].filter(({ requests }) => state === undefined && requests.length > 0);
  const listedIds = new Set(sections.flatMap(({ requests }) => requests.map(({ id }) => id)));
  const failed = list.error ? undefined : [waiting, active].find(({ error }) => error);
  // Rows must not move to another section while the user aims at them.
  if (waiting.isPending || active.isPending) return <Skeleton h={240} role="status" aria-label="Loading" />;
  return (
    <>
      {failed && (
        <ErrorAlert title="This list is not up to date" error={failed.error} onRetry={() => void failed.refetch()} />
      )}
      {sections.map(({ title, requests }) => (
        <section key={title} className="request-section">
          <Title order={2}>{title}</Title>
          <RequestRows familyIds={familyIds} requests={requests} />
        </section>
      ))}
      <QueryView query={list} height={240}>
        {(items) => {
          const others = items.filter(({ id }) => !listedIds.has(id));
          if (others.length > 0)
            return (
              <section className="request-section">
                {sections.length > 0 && <Title order={2}>Other change requests</Title>}
                <RequestRows familyIds={familyIds} requests={others} />
              </section>
            );
          return (
            sections.length === 0 && (
              <Empty icon="requests" title={state ? 'No matching change requests' : 'No change requests yet'}>
                {!state && 'When you publish a config, you can schedule the change or request approval instead.'}
              </Empty>
            )
          );
        }}
      </QueryView>
      <LoadMore {...list} />
    </>
  );
}
