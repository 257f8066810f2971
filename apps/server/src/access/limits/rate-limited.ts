import type { ServerResponse } from 'node:http';
import { formatCount } from '@config-guardian/values';
import { Rejected } from '../../common/problems/rejected';
import type { Allowance } from './request-limit';

/** Rounds up to at least 1, because clients use it as a retry delay. */
export const toRetrySeconds = (ms: number): number => Math.max(1, Math.ceil(ms / 1000));

/** Rounds up, so that a user who waits this long is not rejected again. */
export function describeWait(ms: number): string {
  const seconds = toRetrySeconds(ms);
  return `Try again in ${seconds > 60 ? formatCount(Math.ceil(seconds / 60), 'minute') : formatCount(seconds, 'second')}.`;
}

export const rateLimited = (resetMs: number): Rejected =>
  new Rejected('rate-limited', {
    detail: `The per-minute rate limit was exceeded. ${describeWait(resetMs)}`,
    retryAfterSeconds: toRetrySeconds(resetMs),
  });

/** The RateLimit headers of the IETF draft, in the widely supported form with one header per value. */
export const rateLimitHeaders = ({ limit, used, resetMs }: Omit<Allowance, 'isAllowed'>) =>
  [
    ['RateLimit-Limit', String(limit)],
    ['RateLimit-Remaining', String(Math.max(0, limit - used))],
    ['RateLimit-Reset', String(toRetrySeconds(resetMs))],
  ] as const;

export function setRateLimitHeaders(
  response: Pick<ServerResponse, 'setHeader'>,
  allowance: Omit<Allowance, 'isAllowed'>,
): void {
  for (const [name, value] of rateLimitHeaders(allowance)) response.setHeader(name, value);
}
