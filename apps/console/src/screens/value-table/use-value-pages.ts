import { hashKey, keepPreviousData, useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { defaultCooldownMs } from '../../api/freshness';
import { Subject, useSubject } from '../../api/subject';
import { type Folding, type ValueFolder, type ValuesFilter, valuesQuery, valuesRevisionQuery } from '../../api/values';

export interface Folders {
  readonly folding: Folding;
  readonly isCollapsed: (folder: ValueFolder) => boolean;
  readonly toggle: (folder: ValueFolder) => void;
  readonly setAll: (areCollapsed: boolean) => void;
}

interface FolderState {
  readonly filterKey: string;
  readonly collapseAbove: number | undefined;
  /** Whether each folder that the user has toggled is collapsed. */
  readonly choices: ReadonlyMap<string, boolean>;
}

/** A larger folder would fill the screen, so it starts collapsed. */
const maxOpenFolderSize = 15;

/** Outlives the screen, so that the same folders are open after a visit to the editor. */
const lastState = new Subject<FolderState | undefined>(undefined);

/** Tracks the collapsed folders. A search or comparison expands them all, so that none hides its results. */
export function useFolders(filter: ValuesFilter): Folders {
  const initial: FolderState = {
    filterKey: hashKey([filter]),
    collapseAbove: filter.q || filter.differing ? undefined : maxOpenFolderSize,
    choices: new Map(),
  };
  const stored = useSubject(lastState);
  const state = stored?.filterKey === initial.filterKey ? stored : initial;
  const { collapseAbove, choices } = state;
  const listChoices = (choice: boolean) =>
    [...choices.keys()].filter((prefix) => choices.get(prefix) === choice).join() || undefined;
  const isCollapsed = ({ prefix, count }: ValueFolder) => choices.get(prefix) ?? count > (collapseAbove ?? Infinity);
  return {
    folding: { collapseAbove, collapsed: listChoices(true), expanded: listChoices(false) },
    isCollapsed,
    toggle: (folder) => lastState.set({ ...state, choices: new Map(choices).set(folder.prefix, !isCollapsed(folder)) }),
    setAll: (areCollapsed) => lastState.set({ ...initial, collapseAbove: areCollapsed ? 0 : undefined }),
  };
}

/** With a selector, equal rows keep their identity from one filter to the next, and are not rendered again. */
const shareRows = <Data>(data: Data): Data => data;

/** Loads the table's pages, and reloads them when a value or the collapsed folders change. */
export function useValuePages(projectId: string, filter: ValuesFilter, folding: Folding) {
  const list = useInfiniteQuery({
    ...valuesQuery(projectId, filter, folding),
    placeholderData: keepPreviousData,
    select: shareRows,
  });
  const { data, refetch, isFetching, isError } = list;
  // A long table is reloaded page by page, so it follows less often.
  const isLong = (data?.pages.length ?? 0) > 1;
  const latest = useQuery({
    ...valuesRevisionQuery(projectId),
    ...(isLong && { meta: { cooldownMs: defaultCooldownMs } }),
  });
  // A page that was requested after the revision arrived is at least as new.
  const predatesRevision = (requestedAt: number): boolean =>
    latest.dataUpdatedAt > Math.max(requestedAt, list.errorUpdatedAt);
  const isOutdated = data?.pages.some(
    (page) =>
      (predatesRevision(page.requestedAt) && page.revision !== latest.data?.revision) ||
      (!isError && hashKey([page.folding]) !== hashKey([folding])),
  );
  useEffect(() => {
    if (isOutdated && !isFetching) void refetch();
  }, [isOutdated, isFetching, refetch]);
  return list;
}
