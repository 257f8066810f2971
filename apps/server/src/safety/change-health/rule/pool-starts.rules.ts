import type { WatchedProcess } from './evidence.rules';

/**
 * When the first known worker of each pool started. A pool is the workers of one supervisor, such as gunicorn, which
 * replaces them regularly. The leader must remember this, because nodes forget a replaced worker after a minute.
 */
export type PoolStarts = ReadonlyMap<string, number>;

export function updatePoolStarts(previous: PoolStarts, processes: readonly WatchedProcess[]): PoolStarts {
  const starts = new Map<string, number>();
  for (const { pool, startedAt } of processes) {
    if (!pool) continue;
    const knownStart = starts.get(pool) ?? previous.get(pool) ?? startedAt;
    starts.set(pool, Math.min(knownStart, startedAt));
  }
  return starts;
}
