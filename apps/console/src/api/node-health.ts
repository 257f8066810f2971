import { nodeUrl } from './urls';
import { problemOf } from './problem';
import { Subject, useSubject } from './subject';

export type NodeHealth =
  | { readonly status: 'healthy' }
  /** The node has no quorum: it serves local reads and rejects writes. */
  | { readonly status: 'noQuorum' }
  | { readonly status: 'unready'; readonly reason: string }
  | { readonly status: 'unreachable' };

interface Readiness {
  readonly checks?: Readonly<Record<string, { readonly status: string; readonly detail: string }>>;
}

const pollIntervalMs = 5_000;
/** A frozen node or a lost route fails no request, and the page would look current. */
const timeoutMs = 15_000;
/** The health of the node that serves the console. */
export const health = new Subject<NodeHealth>({ status: 'healthy' });

/**
 * Polls the node's health while the page is visible. The first poll is immediate, because without a quorum all other
 * reads must be local.
 */
export function watchHealth(): () => void {
  const refreshIfVisible = (): void => void (document.visibilityState === 'visible' && refreshHealth());
  refreshIfVisible();
  const timer = setInterval(refreshIfVisible, pollIntervalMs);
  document.addEventListener('visibilitychange', refreshIfVisible);
  return () => {
    clearInterval(timer);
    document.removeEventListener('visibilitychange', refreshIfVisible);
  };
}

export async function refreshHealth(): Promise<void> {
  const signal = AbortSignal.timeout(timeoutMs);
  const next = await fetch(`${nodeUrl}/ready`, { redirect: 'manual', signal }).then(readHealth, (): NodeHealth => ({
    status: 'unreachable',
  }));
  if (JSON.stringify(next) !== JSON.stringify(health.get())) health.set(next);
}

async function readHealth(response: Response): Promise<NodeHealth> {
  const body: unknown = await response.json().catch(() => ({}));
  const { checks = {} } = (body ?? {}) as Readiness;
  // A proxy's sign-in page may have the status 200 too.
  if (response.ok && Object.keys(checks).length > 0) return { status: 'healthy' };
  if (checks['raft']?.status === 'unavailable') return { status: 'noQuorum' };
  const failing = Object.values(checks).find(({ status }) => status === 'unavailable');
  return { status: 'unready', reason: failing?.detail ?? problemOf(response, body).message };
}

/** The reason why writes are currently disabled, or undefined. */
export const useWriteDisabledReason = (): string | undefined =>
  useSubject(health).status === 'healthy' ? undefined : 'The node is not accepting changes right now';
