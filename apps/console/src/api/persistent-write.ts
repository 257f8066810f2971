import { Problem } from './problem';

const patienceMs = 60_000;

/** An Idempotency-Key: the node executes a change with the same key only once. */
export const createIdempotencyKey = (): string => crypto.randomUUID();

const wait = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/**
 * Sends a change again with the same key until its outcome is known: after a lost connection, a change of the leader, or an
 * answer that came too late.
 */
export async function persistently<Result>(
  write: (headers: { readonly 'Idempotency-Key': string }) => Promise<Result>,
  onWaiting: (why: string) => void = () => undefined,
): Promise<Result> {
  const headers = { 'Idempotency-Key': createIdempotencyKey() };
  const until = Date.now() + patienceMs;
  for (;;) {
    try {
      return await write(headers);
    } catch (error) {
      if (!(error instanceof Problem) || !error.isTemporary || Date.now() + error.retryAfterMs > until) throw error;
      onWaiting(error.message);
      await wait(Math.min(error.retryAfterMs, 5_000));
    }
  }
}
