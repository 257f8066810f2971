import { setTimeout as wait } from 'node:timers/promises';
import { inspect } from 'node:util';

/**
 * The timeout for work that takes seconds of CPU time, since a process gets only part of a core on a busy machine. It
 * is shorter than the test timeout.
 */
export const waitTimeoutMs = 240_000;

/** Records a state for the failure message, and returns it. */
type RecordState = <State>(state: State) => State;
type Find<T> = (seen: RecordState) => T | Promise<T>;
type Found<T> = Exclude<T, undefined | false>;

/**
 * Polls until `find` returns something other than undefined or false, and rethrows any error from it. On a timeout,
 * the error contains the description (by default the source of `find`) and the last state passed to `seen`.
 * Example: `eventually('the node leads', async (seen) => seen(await roleOf(node)) === 'leader')`.
 */
export function eventually<T>(find: Find<T>): Promise<Found<T>>;
export function eventually<T>(description: string, find: Find<T>, timeoutMs?: number): Promise<Found<T>>;
export async function eventually<T>(
  description: string | Find<T>,
  find = description as Find<T>,
  timeoutMs = waitTimeoutMs,
): Promise<Found<T>> {
  const startedAt = performance.now();
  let lastSeenText = '';
  const seen: RecordState = (state) => {
    lastSeenText = `\nlast seen: ${typeof state === 'string' ? state : inspect(state, { depth: 6, maxArrayLength: 20 })}`;
    return state;
  };
  for (;;) {
    const found = await find(seen);
    if (found !== undefined && found !== false) return found as Found<T>;
    const elapsedMs = performance.now() - startedAt;
    if (elapsedMs > timeoutMs)
      throw new Error(`timed out after ${timeoutMs / 1000} s waiting until: ${String(description)}${lastSeenText}`);
    // Back off, because polling slows down whatever it is waiting for.
    await wait(Math.min(250, Math.max(5, elapsedMs / 20)));
  }
}
