const [minDelayMs, maxDelayMs] = [1_000, 10_000];

/** Exponential backoff with jitter, so that clients that lost the same node do not all reconnect at once. */
export class Backoff {
  #failures = 0;

  constructor(private readonly random: () => number) {}

  /** Returns a random delay of at least one second. The upper bound grows through 2, 4, 8 and 10 seconds. */
  nextDelayMs(): number {
    this.#failures += 1;
    const limitMs = Math.min(maxDelayMs, minDelayMs * 2 ** this.#failures);
    return minDelayMs + this.random() * (limitMs - minDelayMs);
  }

  reset(): void {
    this.#failures = 0;
  }
}
