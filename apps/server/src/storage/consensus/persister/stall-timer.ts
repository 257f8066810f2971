import type { Clock } from '@config-guardian/raft-node';

/** Measures how long the database has made no progress while rows are waiting or the connection is down. */
export class StallTimer {
  #since: number | undefined;

  constructor(private readonly clock: Pick<Clock, 'monotonic'>) {}

  get ms(): number {
    return this.#since === undefined ? 0 : this.clock.monotonic() - this.#since;
  }

  /** Starts the timer, unless it is already running. */
  begin(): void {
    this.#since ??= this.clock.monotonic();
  }

  /** Stops the timer after the database has made progress, or restarts it if more is waiting. */
  end(isMoreWaiting: boolean): void {
    this.#since = isMoreWaiting ? this.clock.monotonic() : undefined;
  }
}
