import { setTimeout as wait } from 'node:timers/promises';

/** Returns the first value that `isDone` accepts, or the last one before the timeout. */
export async function poll<T>(
  read: () => Promise<T>,
  isDone: (value: T) => boolean,
  timeoutMs: number,
  intervalMs = 500,
): Promise<T> {
  const deadline = performance.now() + timeoutMs;
  for (; ; await wait(intervalMs)) {
    const isLate = performance.now() > deadline;
    const value = await read();
    if (isDone(value) || isLate) return value;
  }
}
