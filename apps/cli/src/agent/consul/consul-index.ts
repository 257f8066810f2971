/**
 * The one `X-Consul-Index` of all keys, and the queries that wait for it. Versions of configs would not do: a halt
 * returns to an older one, and Spring drops a refresh if another prefix has had the same index. Following the clock
 * keeps the index rising across restarts without storing it.
 */
export class ConsulIndex {
  #value = Date.now();
  #isClosed = false;
  readonly #waiters = new Map<() => void, number>();

  get value(): number {
    return this.#value;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  advance(): void {
    this.#value = Math.max(this.#value + 1, Date.now());
    for (const [release, minIndex] of this.#waiters) if (this.#value > minIndex) release();
  }

  /** Resolves once the index is above `minIndex` or is closed, the time is up, or the signal is aborted. */
  async waitUntilAbove(minIndex: number, waitMs: number, signal: AbortSignal): Promise<void> {
    if (this.#value > minIndex || this.#isClosed || signal.aborted) return;
    await new Promise<void>((resolve) => {
      const release = (): void => {
        clearTimeout(timer);
        signal.removeEventListener('abort', release);
        this.#waiters.delete(release);
        resolve();
      };
      const timer = setTimeout(release, Math.max(waitMs, 0));
      signal.addEventListener('abort', release);
      this.#waiters.set(release, minIndex);
    });
  }

  /** Releases all queries, now and in the future. */
  close(): void {
    this.#isClosed = true;
    for (const release of this.#waiters.keys()) release();
  }
}
