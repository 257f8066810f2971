import { hasCode, Problem } from './problem';
import { askToAccept } from './risk-questions';
import { Subject } from './subject';

const retryTimeoutMs = 60_000;

/** Counts the writes that have succeeded, including those outside of an action, such as a notification's Undo. */
export const writeCount = new Subject(0);

/** The node applies writes with the same Idempotency-Key only once. */
export const createIdempotencyKey = (): string => crypto.randomUUID();

const wait = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

export type IdempotencyHeader = Readonly<Record<'Idempotency-Key', string>>;

/** Makes the server reject the write if the record has changed since it was loaded. */
export const ifUnchanged = (header: IdempotencyHeader, { modIndex }: { readonly modIndex: number }) => ({
  ...header,
  'If-Match': `"${modIndex}"`,
});

/** The codes of the risks that the user has accepted. Every route that checks for risks takes this query. */
export interface AcceptQuery {
  readonly accept?: string;
}

/** The code of the `Problem` for a write whose risks the user has not accepted. */
export const risksDeclined = 'risks-declined';

/**
 * Sends a write until it has succeeded or failed. If the server refuses it as risky, asks the user, and sends it again
 * with the codes of the risks that they have seen.
 */
export async function retryWrite<Result>(
  write: (header: IdempotencyHeader, query: AcceptQuery) => Promise<Result>,
  onRetry?: (reason: string) => void,
): Promise<Result> {
  const acceptedCodes = new Set<string>();
  for (;;) {
    const query = acceptedCodes.size > 0 ? { accept: [...acceptedCodes].join() } : {};
    try {
      const result = await retryUntilKnown((header) => write(header, query), onRetry);
      writeCount.set(writeCount.get() + 1);
      return result;
    } catch (error) {
      const warnings = hasCode(error, 'risky-change') ? (error.document?.warnings ?? []) : [];
      const risks = warnings.filter(({ level, code }) => level === 'risk' && !acceptedCodes.has(code));
      if (risks.length === 0) throw error;
      if (!(await askToAccept(risks))) throw new Problem(risksDeclined, 'You canceled this risky change.');
      for (const { code } of risks) acceptedCodes.add(code);
    }
  }
}

/**
 * Retries a write with the same idempotency key until its outcome is known, e.g. after a lost connection, a leader
 * change or a timeout.
 */
async function retryUntilKnown<Result>(
  write: (header: IdempotencyHeader) => Promise<Result>,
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
