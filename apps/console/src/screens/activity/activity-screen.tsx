import { type InfiniteData, useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useParams, useSearch } from '@tanstack/react-router';
import { useMemo } from 'react';
import { activityQuery, isChange, omitsDeletedProjectsQuery } from '../../api/activity';
import { polled } from '../../api/freshness';
import { useProjectFamily } from '../../ui/project-family';
import { toTimeBounds } from '../../ui/timeline/time-range';
import { Empty } from '../../ui/empty';
import { PagedView } from '../../ui/load-more';
import { Screen } from '../../ui/screen';
import { ActivityFilters } from './activity-filters';
import { ActivityRows } from './activity-rows';
import { readActivitySearch } from './activity-search';
import './activity.css';

/** The activity feed of a project and its environments, or of all projects. */
export function ActivityScreen() {
  const { projectId } = useParams({ strict: false });
  const params = useSearch({ strict: false });
  const search = readActivitySearch(params);
  const family = useProjectFamily(projectId);
  const baseProjectId = family?.parent?.id ?? projectId;
  // A preset counts back from now, which would change the query on every render.
  const bounds = useMemo(() => toTimeBounds(readActivitySearch(params)), [params]);
  const { where, who: actorId, production, environment, key } = search;
  const filter = { projectId: where ?? baseProjectId, actorId, production, environment, key, ...bounds };
  const list = useInfiniteQuery({
    ...activityQuery(filter),
    // Always refetch when the user returns to the feed.
    staleTime: 0,
    enabled: projectId === undefined || family !== undefined,
    // Instances report the health of the latest changes.
    ...polled<InfiniteData<unknown>>((data) => (data?.pages.length === 1 ? 'slow' : 'never')),
  });
  const { data: omitsDeletedProjects } = useQuery({ ...omitsDeletedProjectsQuery(filter), enabled: list.isSuccess });
  const isFiltered = Object.keys(search).length > 0 || list.isPlaceholderData;
  return (
    <Screen
      title="Activity"
      subtitle={
        family?.hasEnvironments
          ? 'Config changes in this project and all its environments, newest first.'
          : `Config changes in ${projectId === undefined ? 'all your projects' : 'this project'}, newest first.`
      }
    >
      <ActivityFilters family={family} search={search} entries={list.data?.filter(isChange) ?? []} />
      <PagedView query={list} height={240}>
        {(items) =>
          items.length === 0 ? (
            <Empty icon="activity" title={isFiltered ? 'No matching activity' : 'No activity yet'}>
              {isFiltered ? 'Widen the time range, or clear a filter.' : 'Config changes will appear here.'}
              {production && ' Production means environments with a name such as production, prod-eu or live.'}
            </Empty>
          ) : (
            <ActivityRows
              entries={items}
              configKey={key}
              isStale={list.isPlaceholderData}
              isSingleProject={projectId !== undefined}
              hasEnvironments={family?.hasEnvironments === true}
            />
          )
        }
      </PagedView>
      {omitsDeletedProjects && (
        <p className="hint">
          Deleted projects and environments are not shown. Their changes remain in the system audit log.
        </p>
      )}
    </Screen>
  );
}
