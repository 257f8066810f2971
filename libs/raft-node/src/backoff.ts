/** Exponential backoff: the delay is `initialMs` for retry 0, and doubles with each retry up to `maxMs`. */
export const backoffMs = (retry: number, initialMs: number, maxMs: number): number =>
  Math.min(maxMs, initialMs * 2 ** retry);
