import { Problem } from './problem';

const retryTimeoutMs = 60_000;

/** The node applies writes with the same Idempotency-Key only once. */
export const createIdempotencyKey = (): string => crypto.randomUUID();

const wait = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/**
 * Retries a write with the same idempotency key until its outcome is known, e.g. after a lost connection, a leader
 * change or a timeout.
 */
export async function retryWrite<Result>(
  write: (headers: { readonly 'Idempotency-Key': string }) => Promise<Result>,
  onRetry: (reason: string) => void = () => undefined,
): Promise<Result> {
  const headers = { 'Idempotency-Key': createIdempotencyKey() };
  const deadline = Date.now() + retryTimeoutMs;
  for (;;) {
    try {
      return await write(headers);
    } catch (error) {
      if (!(error instanceof Problem) || !error.isTemporary || Date.now() + error.retryAfterMs > deadline) throw error;
      onRetry(error.message);
      await wait(Math.min(error.retryAfterMs, 5_000));
    }
  }
}
