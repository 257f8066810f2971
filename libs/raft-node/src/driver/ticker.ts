import type { Clock } from '../clock';

export const TICK_MS = 10;

/**
 * Converts elapsed time to ticks. It catches up after a late timer, so that a busy event loop does not lengthen
 * timeouts, but only up to `maxTicksAtOnce`: after a process pause, queued messages must be read before a peer counts
 * as silent.
 */
export class Ticker {
  private cancel: () => void = () => undefined;
  private lastTickAt: number;

  constructor(
    private readonly clock: Clock,
    private readonly maxTicksAtOnce: number,
    private readonly tick: (count: number) => void,
  ) {
    this.lastTickAt = clock.monotonic();
  }

  start(): void {
    this.lastTickAt = this.clock.monotonic();
    this.schedule();
  }

  stop(): void {
    this.cancel();
  }

  private schedule(): void {
    this.cancel = this.clock.after(TICK_MS, () => {
      const elapsedTicks = Math.floor((this.clock.monotonic() - this.lastTickAt) / TICK_MS);
      this.lastTickAt += elapsedTicks * TICK_MS;
      this.schedule();
      if (elapsedTicks > 0) this.tick(Math.min(elapsedTicks, this.maxTicksAtOnce));
    });
  }
}
