import { Select, Title } from '@mantine/core';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useNavigate, useParams, useSearch } from '@tanstack/react-router';
import type { ChangeRequestState } from '../../api/change-requests';
import { activeChangeRequestsQuery, changeRequestsQuery, waitingChangeRequestsQuery } from '../../api/change-requests';
import { activeRolloutsQuery } from '../../api/rollouts';
import { QueryView } from '../../ui/query-view';
import { Empty } from '../../ui/empty';
import { Icon } from '../../ui/icons';
import { ButtonLink } from '../../ui/links';
import { LoadMore } from '../../ui/load-more';
import { Screen } from '../../ui/screen';
import { RolloutRows } from '../rollouts/rollout-rows';
import { RequestRows } from './request-rows';
import type { RequestsSearch } from './requests-search';
import { stateNames } from './requests-search';

const stateOptions = Object.entries(stateNames).map(([value, label]) => ({ value, label }));

/** Lists the change requests of one project, or of all projects that the user can access. */
export function RequestsScreen() {
  const { projectId } = useParams({ strict: false });
  const { state }: RequestsSearch = useSearch({ strict: false });
  const navigate = useNavigate();
  const { data: waitingForUser = [] } = useQuery(waitingChangeRequestsQuery());
  const actionable = waitingForUser.filter(
    ({ projectIds }) => projectId === undefined || projectIds.includes(projectId),
  );
  const list = useInfiniteQuery(changeRequestsQuery({ projectId, state }));
  const isFiltered = state !== undefined || list.isPlaceholderData;
  // Loaded separately, because a temporary change may be older than many pages of closed change requests.
  const { data: active = [] } = useQuery(activeChangeRequestsQuery(projectId));
  const running = isFiltered
    ? []
    : active.filter(({ id, isLive }) => isLive && !actionable.some((other) => other.id === id));
  const { data: activeRollouts = [] } = useQuery(activeRolloutsQuery(projectId));
  const rollouts = isFiltered ? [] : activeRollouts;
  const listedIds = new Set([...actionable, ...running].map(({ id }) => id));
  for (const { requestId } of rollouts) listedIds.add(requestId);
  return (
    <Screen
      title={projectId === undefined ? 'All change requests' : 'Change requests'}
      subtitle="Changes that are waiting for approval, scheduled for later, or temporary."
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
      {rollouts.length > 0 && (
        <>
          <Title order={2}>Rollouts in progress</Title>
          <RolloutRows rollouts={rollouts} showsProject={projectId === undefined} />
        </>
      )}
      {actionable.length > 0 && (
        <>
          <Title order={2}>Needs your attention</Title>
          <RequestRows projectId={projectId} requests={actionable} />
        </>
      )}
      {running.length > 0 && (
        <>
          <Title order={2}>Running temporary changes</Title>
          <RequestRows projectId={projectId} requests={running} />
        </>
      )}
      <QueryView query={list} height={240}>
        {(items) => {
          const others = items.filter(({ id }) => !listedIds.has(id));
          return (
            <>
              {listedIds.size > 0 && (isFiltered || others.length > 0) && (
                <Title order={2}>Other change requests</Title>
              )}
              {(isFiltered || others.length > 0) && (
                <Select
                  aria-label="Status"
                  placeholder="Any status"
                  clearable
                  clearButtonProps={{ 'aria-label': 'Clear status' }}
                  maw={280}
                  data={stateOptions}
                  value={state ?? null}
                  onChange={(next) =>
                    void navigate({ to: '.', search: next ? { state: next as ChangeRequestState } : {}, replace: true })
                  }
                />
              )}
              {others.length > 0 ? (
                <RequestRows projectId={projectId} requests={others} />
              ) : (
                (isFiltered || listedIds.size === 0) && (
                  <Empty icon="requests" title={isFiltered ? 'No matching change requests' : 'No change requests yet'}>
                    {!isFiltered &&
                      'When you publish a config, you can schedule the change or request approval instead.'}
                  </Empty>
                )
              )}
            </>
          );
        }}
      </QueryView>
      <LoadMore {...list} />
    </Screen>
  );
}
