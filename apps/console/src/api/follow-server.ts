import {
  type InfiniteData,
  notifyManager,
  type Query,
  QueryObserver,
  type QueryObserverOptions,
} from '@tanstack/react-query';
import { runningActions } from './actions';
import { defaultCooldownMs, polled } from './freshness';
import { takeIndexChange } from './log-index';
import { isGone } from './problem';
import { currentUserQuery, queryClient } from './queries';
import { writeCount } from './retry-write';

const pauseCheckMs = 100;
const cache = queryClient.getQueryCache();
/** The queries in use that were loaded before the latest change. */
const outdated = new WeakSet<Query>();
let refetchedAt = new WeakMap<Query, number>();

/**
 * Keeps every open screen current. It polls the signed-in user, whose response also carries the log index. When the
 * index has moved, it refetches the queries in use, each at most once per cooldown. Only queries that never
 * become stale stay as they were loaded. Returns a function that stops it.
 */
export function followServer(isPaused: () => boolean): () => void {
  const poll = new QueryObserver(queryClient, { ...currentUserQuery(), ...polled('fast'), staleTime: 0 });
  const { queryHash } = poll.getCurrentQuery();
  const followedQueries = (): readonly Query[] =>
    cache.getAll().filter((query) => query.queryHash !== queryHash && (!isSnapshot(query) || isStale(query)));
  let knownUser: unknown;
  const stopPolling = poll.subscribe(({ data: user, isSuccess, isFetching }) => {
    if (!isSuccess || isFetching || isPaused()) return;
    // A change of the user's roles does not wait for a cooldown.
    if (user !== knownUser) refetchedAt = new WeakMap();
    knownUser = user;
    refresh(followedQueries());
  });
  let timer: ReturnType<typeof setTimeout> | undefined;
  // The result of the user's own write waits for neither the poll nor a cooldown.
  const catchUp = (): void => {
    clearTimeout(timer);
    if (runningActions.get().length > 0) return;
    if (isPaused()) return void (timer = setTimeout(catchUp, pauseCheckMs));
    refresh(followedQueries(), { isUrgent: true });
    // A write that has failed, or whose response was lost, may not have moved the index that the console knows.
    refetchedAt = new WeakMap();
    void poll.refetch();
  };
  const unsubscribers = [stopPolling, runningActions.subscribe(catchUp), writeCount.subscribe(catchUp)];
  return () => {
    clearTimeout(timer);
    for (const unsubscribe of unsubscribers) unsubscribe();
  };
}

/** Whether a query in use still shows data that it has failed to refetch. */
export const showsStaleData = (): boolean => cache.findAll({ type: 'active' }).some(isStale);

const isStale = (query: Query): boolean => query.state.data !== undefined && isFailing(query);

function isSnapshot({ options }: Query): boolean {
  const { staleTime } = options as QueryObserverOptions;
  return staleTime === Infinity || staleTime === 'static';
}

function isFailing({ state }: Query): boolean {
  const error = state.fetchFailureReason ?? state.error;
  return error !== null && !isGone(error);
}

/** An urgent refresh also discards the fetches in flight, whose responses may predate the change. */
function refresh(queries: readonly Query[], { isUrgent = false } = {}): void {
  const hasChanged = takeIndexChange();
  for (const query of queries) {
    // An unused query is refetched when a screen next uses it.
    if (hasChanged) query.invalidate();
    if (!query.isActive()) continue;
    if (hasChanged) outdated.add(query);
    const isDue = Date.now() - (refetchedAt.get(query) ?? 0) >= cooldownOf(query);
    const canStart = isUrgent || (isDue && query.state.fetchStatus === 'idle');
    if (canStart && (outdated.has(query) || isFailing(query))) refetch(query);
  }
}

/** A list is refetched page by page, so a long one waits longer. */
function cooldownOf({ observers, state }: Query): number {
  const pageCount = (state.data as Partial<InfiniteData<unknown>> | null | undefined)?.pages?.length ?? 1;
  return pageCount * Math.max(...observers.map(({ options }) => options.meta?.cooldownMs ?? defaultCooldownMs));
}

function refetch(query: Query): void {
  outdated.delete(query);
  refetchedAt.set(query, Date.now());
  const { error } = query.state;
  notifyManager.batch(() => {
    void queryClient.refetchQueries({ queryKey: query.queryKey, exact: true });
    // A query without data drops its error when it starts to fetch, so the screen would flash its skeleton.
    if (error) query.setState({ status: 'error', error });
  });
}
