import type { Query } from '@tanstack/react-query';
import { changedKeys } from './changed-keys';
import { openStream } from './client';
import { queries } from './queries';

const pauseMs = 3_000;

/**
 * Watches a project's configs while the page is visible, and refetches the ones that change. Browsers allow only six
 * connections per host across all tabs, so a hidden tab closes its stream.
 */
export function followProject(projectId: string): () => void {
  let stream: AbortController | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;

  const stop = (): void => {
    clearTimeout(timer);
    stream?.abort();
    stream = undefined;
  };
  const follow = async (): Promise<void> => {
    const own = (stream = new AbortController());
    try {
      const { body } = await openStream(`/v1/projects/${projectId}/watch`, own.signal);
      // Cached data may predate the start of the stream.
      drop(projectId);
      if (body) for await (const changed of changedKeys(body)) drop(projectId, changed);
    } catch {
      // The page header already reports node problems, so just retry.
    }
    if (!own.signal.aborted) timer = setTimeout(() => void follow(), pauseMs);
  };
  const followIfVisible = (): void => {
    stop();
    if (document.visibilityState === 'visible') void follow();
  };
  followIfVisible();
  document.addEventListener('visibilitychange', followIfVisible);
  return () => {
    document.removeEventListener('visibilitychange', followIfVisible);
    stop();
  };
}

function drop(projectId: string, keys?: readonly string[]): void {
  const isAbout = ({ queryKey: [, , kind, key] }: Query): boolean => {
    if (kind === 'config') return keys?.includes(String(key)) ?? true;
    return kind === 'configs' || kind === 'revisions' || kind === 'changesets' || kind === 'secrets';
  };
  const queryKey = ['project', projectId];
  // Also cancel initial fetches in flight: their responses may predate the change.
  const isFirst = (query: Query): boolean => query.state.data === undefined && isAbout(query);
  void queries
    .cancelQueries({ queryKey, fetchStatus: 'fetching', predicate: isFirst })
    .then(() => queries.invalidateQueries({ queryKey, predicate: isAbout }));
  void queries.invalidateQueries({ queryKey: ['activity'] });
  void queries.invalidateQueries({ queryKey: ['found'] });
  // A change request may have been published or become outdated.
  void queries.invalidateQueries({ queryKey: ['requests'] });
}
