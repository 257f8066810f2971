import { setTimeout as wait } from 'node:timers/promises';

export interface Pace {
  /** The delay between the end of one operation and the start of the next. */
  readonly paceMs: number;
  /** If set, operations are due at this fixed interval instead. */
  readonly everyMs?: number;
}

/**
 * Waits until the next operation may start, and returns the time from which its latency is measured. With a fixed
 * interval, that is when it was due, which avoids coordinated omission during an outage.
 */
export async function waitForNextTurn(lastDue: number, { paceMs, everyMs }: Pace): Promise<number> {
  if (everyMs === undefined) {
    await wait(paceMs);
    return performance.now();
  }
  const due = lastDue + everyMs;
  await wait(Math.max(0, due - performance.now()));
  return due;
}
