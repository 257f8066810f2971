import { setTimeout as wait } from 'node:timers/promises';

/** Exponential backoff with jitter: each delay is between 50% and 100% of the current limit. */
export class Backoff {
  #failures = 0;

  constructor(
    private readonly initialMs: number,
    private readonly maxMs: number,
    private readonly random: () => number = Math.random,
  ) {}

  next(): number {
    const limitMs = Math.min(this.maxMs, this.initialMs * 2 ** this.#failures);
    this.#failures += 1;
    return limitMs * (0.5 + 0.5 * this.random());
  }

  reset(): void {
    this.#failures = 0;
  }
}

/** Resolves after `ms`, or when the signal is aborted. */
export const sleep = (ms: number, signal: AbortSignal): Promise<void> =>
  wait(ms, undefined, { signal }).catch(() => undefined);

/** Formats a duration for messages: `3 s`. */
export const formatSeconds = (ms: number): string =>
  `${ms < 1_000 ? (ms / 1_000).toFixed(1) : Math.round(ms / 1_000)} s`;
