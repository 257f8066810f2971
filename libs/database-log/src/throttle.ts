/**
 * Decides how long to wait between two statements of the same kind. When idle, there is no wait. Under load, statements
 * compete with requests for CPU time, both here and in the database, so a pause lets more requests share one statement.
 */
export class Throttle {
  #lastUtilization = performance.eventLoopUtilization();
  #isBusy = false;

  /** Statements pause for `busyMs` while event loop utilization is above `busyThreshold`. */
  constructor(
    private readonly busyMs: number,
    private readonly busyThreshold: number,
  ) {}

  /** Call this periodically, at intervals much longer than a statement. */
  tick(): void {
    const now = performance.eventLoopUtilization();
    this.#isBusy = performance.eventLoopUtilization(now, this.#lastUtilization).utilization > this.busyThreshold;
    this.#lastUtilization = now;
  }

  get pauseMs(): number {
    return this.#isBusy ? this.busyMs : 0;
  }
}
