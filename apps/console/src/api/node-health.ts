import { nodeUrl } from '../address';
import { Subject, useSubject } from './subject';

export type NodeHealth =
  | { readonly is: 'healthy' }
  /** The node has no quorum: it serves local reads and rejects writes. */
  | { readonly is: 'noQuorum' }
  | { readonly is: 'unready'; readonly reason: string }
  | { readonly is: 'unreachable' };

interface Readiness {
  readonly checks?: Readonly<Record<string, { readonly status: string; readonly detail: string }>>;
}

const everyMs = 5_000;
export const health = new Subject<NodeHealth>({ is: 'healthy' });

/**
 * Polls the node's health while the page is visible. The first poll is immediate, because without a quorum all other
 * reads must be local.
 */
export function watchHealth(): () => void {
  const refreshIfVisible = (): void => void (document.visibilityState === 'visible' && refreshHealth());
  refreshIfVisible();
  const timer = setInterval(refreshIfVisible, everyMs);
  document.addEventListener('visibilitychange', refreshIfVisible);
  return () => {
    clearInterval(timer);
    document.removeEventListener('visibilitychange', refreshIfVisible);
  };
}

export async function refreshHealth(): Promise<void> {
  const next = await fetch(`${nodeUrl}/ready`).then(readHealth, (): NodeHealth => ({ is: 'unreachable' }));
  if (JSON.stringify(next) !== JSON.stringify(health.get())) health.set(next);
}

async function readHealth(answer: Response): Promise<NodeHealth> {
  if (answer.ok) return { is: 'healthy' };
  const { checks = {} } = (await answer.json().catch(() => ({}))) as Readiness;
  if (checks['raft']?.status === 'unavailable') return { is: 'noQuorum' };
  const wrong = Object.values(checks).find(({ status }) => status === 'unavailable');
  return { is: 'unready', reason: wrong?.detail ?? `it returned HTTP ${answer.status}` };
}

/** The reason why writes are currently disabled, or undefined. */
export const useOutage = (): string | undefined =>
  useSubject(health).is === 'healthy' ? undefined : 'The node is not accepting changes right now';
