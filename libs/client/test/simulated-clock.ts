import type { Clock } from '../src/common/clock';

interface Timer {
  readonly at: number;
  readonly ms: number;
  readonly run: () => void;
}

/** A clock that only advances when a test tells it to. */
export class SimulatedClock implements Clock {
  #now = 1_000;
  readonly #timers = new Set<Timer>();
  #awaited: { readonly ms: number; readonly resolve: () => void } | undefined;

  now(): number {
    return this.#now;
  }

  date(): number {
    return 1_700_000_000_000 + this.#now;
  }

  after(ms: number, run: () => void): () => void {
    const timer = { at: this.#now + ms, ms, run };
    this.#timers.add(timer);
    if (this.#awaited?.ms === ms) {
      this.#awaited.resolve();
      this.#awaited = undefined;
    }
    return () => void this.#timers.delete(timer);
  }

  /** The number of pending timers. */
  get pendingTimerCount(): number {
    return this.#timers.size;
  }

  countTimers(ms: number): number {
    return [...this.#timers].filter((timer) => timer.ms === ms).length;
  }

  hasTimer(ms: number): boolean {
    return this.countTimers(ms) > 0;
  }

  /** Resolves once a timer with exactly this duration is set. */
  async waitForTimer(ms: number): Promise<void> {
    if (!this.hasTimer(ms)) await new Promise<void>((resolve) => (this.#awaited = { ms, resolve }));
  }

  advance(ms: number): void {
    const end = this.#now + ms;
    for (;;) {
      const [next] = [...this.#timers].filter(({ at }) => at <= end).sort((a, b) => a.at - b.at);
      if (!next) break;
      this.#timers.delete(next);
      this.#now = next.at;
      next.run();
    }
    this.#now = end;
  }
}
