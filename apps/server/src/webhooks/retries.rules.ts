import type { IncomingMessage } from 'node:http';

const [second, minute, hour] = [1_000, 60_000, 3_600_000];

/** The example retry schedule from Standard Webhooks. The last delay repeats. */
const delaysMs = [5 * second, 5 * minute, 30 * minute, 2 * hour, 5 * hour, 10 * hour, 14 * hour, 20 * hour, 24 * hour];
/** The random fraction added to each delay, which spreads out the retries of deliveries that failed together. */
const jitter = 0.2;

export const disableAfterMs = 5 * 24 * hour;

/** Returns the delay after this many attempts. `random` is between 0 and 1. */
export const retryDelayMs = (attempts: number, random: number): number =>
  Math.round((delaysMs[Math.min(attempts, delaysMs.length) - 1] ?? 0) * (1 + jitter * random));

/** The result of a delivery that can no longer be sent, because retention has deleted its event. */
export const prunedResult = 'pruned';

/** Any 2xx status means that the receiver accepted the message. */
export const isAccepted = (result: string): boolean => /^2\d\d$/.test(result);
export const isGone = (result: string): boolean => result === '410';

const retryAfterStatuses: ReadonlySet<number | undefined> = new Set([429, 503]);
const httpDate = /^[A-Z][a-z]{2,8},? /;

/**
 * Returns the Retry-After of a 429 or 503 response in milliseconds, clamped to between one second and one day. Accepts
 * seconds or an HTTP date. Returns undefined if the header is missing or invalid.
 */
export function parseRetryAfter(
  { statusCode, headers }: Pick<IncomingMessage, 'statusCode' | 'headers'>,
  nowMs: number,
): number | undefined {
  const retryAfter = headers['retry-after']?.trim() ?? '';
  if (!retryAfterStatuses.has(statusCode)) return undefined;
  // The date is relative to the receiver's clock, so use its Date header if there is one.
  const receiverNow = Date.parse(headers.date ?? '') || nowMs;
  const pauseMs = /^\d+$/.test(retryAfter) ? Number(retryAfter) * second : parseHttpDate(retryAfter) - receiverNow;
  return Number.isNaN(pauseMs) ? undefined : Math.min(Math.max(pauseMs, second), 24 * hour);
}

/** The asctime format has no time zone, but is UTC like the other two HTTP date formats. */
const parseHttpDate = (text: string): number =>
  httpDate.test(text) ? Date.parse(text.endsWith('GMT') ? text : `${text} GMT`) : NaN;

/** Whether the result is an HTTP status, rather than the reason why there was no response. */
export const isResponse = (result: string): boolean => /^\d+$/.test(result);
