import { Select, Title } from '@mantine/core';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useNavigate, useParams, useSearch } from '@tanstack/react-router';
import type { State } from '../../api/requests';
import { requests, waitingRequests } from '../../api/requests';
import { Awaited } from '../../ui/awaited';
import { Empty } from '../../ui/empty';
import { More } from '../../ui/more';
import { Screen } from '../../ui/screen';
import { RequestRows } from './request-rows';
import type { RequestsSearch } from './requests-search';
import { stateNames } from './requests-search';

const choices = Object.entries(stateNames).map(([value, label]) => ({ value, label }));

/** Lists the change requests of one project, or of all projects that the user can access. */
export function RequestsScreen() {
  const { projectId } = useParams({ strict: false });
  const { state }: RequestsSearch = useSearch({ strict: false });
  const navigate = useNavigate();
  const { data: waiting = [] } = useQuery(waitingRequests());
  const own = waiting.filter(({ projectIds }) => projectId === undefined || projectIds.includes(projectId));
  const list = useInfiniteQuery(requests({ projectId, state }));
  const ownIds = new Set(own.map(({ id }) => id));
  const isFiltered = state !== undefined || list.isPlaceholderData;
  return (
    <Screen
      title={projectId === undefined ? 'All change requests' : 'Change requests'}
      about="Changes that are waiting for approval or scheduled for later."
    >
      {own.length > 0 && (
        <>
          <Title order={2}>Needs your attention</Title>
          <RequestRows projectId={projectId} requests={own} />
        </>
      )}
      <Awaited answer={list} height={240}>
        {(found) => {
          const others = found.filter(({ id }) => !ownIds.has(id));
          return (
            <>
              {own.length > 0 && (isFiltered || others.length > 0) && <Title order={2}>Other change requests</Title>}
              {(isFiltered || others.length > 0) && (
                <Select
                  aria-label="Status"
                  placeholder="Any status"
                  clearable
                  clearButtonProps={{ 'aria-label': 'Clear status' }}
                  maw={280}
                  data={choices}
                  value={state ?? null}
                  onChange={(next) =>
                    void navigate({ to: '.', search: next ? { state: next as State } : {}, replace: true })
                  }
                />
              )}
              {others.length > 0 ? (
                <RequestRows projectId={projectId} requests={others} />
              ) : (
                (isFiltered || own.length === 0) && (
                  <Empty icon="requests" title={isFiltered ? 'No matching change requests' : 'No change requests yet'}>
                    {!isFiltered &&
                      'When you publish a config, you can schedule the change or request approval instead.'}
                  </Empty>
                )
              )}
            </>
          );
        }}
      </Awaited>
      <More {...list} />
    </Screen>
  );
}
