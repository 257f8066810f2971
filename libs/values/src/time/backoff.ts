/** Exponential backoff: the delay is `initialMs` for retry 0, and doubles with each retry up to `maxMs`. */
export const backoffMs = (retry: number, initialMs: number, maxMs: number): number =>
  Math.min(maxMs, initialMs * 2 ** retry);

/** Returns 50% to 100% of a delay, so that processes that failed together do not retry together. */
export const withJitter = (delayMs: number, random: () => number): number => delayMs * (0.5 + random() / 2);

/** Counts consecutive retries, and returns their delays with jitter. */
export class Backoff {
  #retries = 0;

  constructor(
    private readonly initialMs: number,
    private readonly maxMs: number,
    private readonly random: () => number = Math.random,
  ) {}

  next(): number {
    return withJitter(backoffMs(this.#retries++, this.initialMs, this.maxMs), this.random);
  }

  reset(): void {
    this.#retries = 0;
  }
}
