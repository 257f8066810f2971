import type { Query } from '@tanstack/react-query';
import { changedKeys } from './changed-keys';
import { openStream } from './client';
import { queryClient } from './queries';

const reconnectDelayMs = 3_000;

/**
 * Watches a project's configs while the page is visible, and refetches the ones that change. Browsers allow only six
 * connections per host across all tabs, so a hidden tab closes its stream.
 */
export function watchProject(projectId: string): () => void {
  let stream: AbortController | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;

  const stop = (): void => {
    clearTimeout(timer);
    stream?.abort();
    stream = undefined;
  };
  const watch = async (): Promise<void> => {
    const controller = (stream = new AbortController());
    try {
      const { body } = await openStream(`/v1/projects/${projectId}/watch`, controller.signal);
      // Cached data may predate the start of the stream.
      invalidate(projectId);
      if (body) for await (const changed of changedKeys(body)) invalidate(projectId, changed);
    } catch {
      // The page header already reports node problems, so just retry.
    }
    if (!controller.signal.aborted) timer = setTimeout(() => void watch(), reconnectDelayMs);
  };
  const watchIfVisible = (): void => {
    stop();
    if (document.visibilityState === 'visible') void watch();
  };
  watchIfVisible();
  document.addEventListener('visibilitychange', watchIfVisible);
  return () => {
    document.removeEventListener('visibilitychange', watchIfVisible);
    stop();
  };
}

function invalidate(projectId: string, keys?: readonly string[]): void {
  const isAffected = ({ queryKey: [, , kind, key] }: Query): boolean => {
    if (kind === 'config') return keys?.includes(String(key)) ?? true;
    return kind === 'configs' || kind === 'revisions' || kind === 'changesets' || kind === 'secrets';
  };
  const queryKey = ['project', projectId];
  // Also cancel initial fetches in flight: their responses may predate the change.
  const isInitialFetch = (query: Query): boolean => query.state.data === undefined && isAffected(query);
  void queryClient
    .cancelQueries({ queryKey, fetchStatus: 'fetching', predicate: isInitialFetch })
    .then(() => queryClient.invalidateQueries({ queryKey, predicate: isAffected }));
  void queryClient.invalidateQueries({ queryKey: ['activity'] });
  // 'found' is the query key of config search results.
  void queryClient.invalidateQueries({ queryKey: ['found'] });
  // A change request may have been published or become outdated.
  void queryClient.invalidateQueries({ queryKey: ['requests'] });
}
