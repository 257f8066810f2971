const firstDelayMs = 10_000;
const maxDelayMs = 300_000;
/** A process that has run for this long resets the back-off. */
const resetAfterMs = 600_000;

/** A kubelet's CrashLoopBackOff, which applies to every exit code. The first restart is immediate. */
export class CrashBackOff {
  #delayMs = 0;

  /** Returns the wait after the exit of a process that ran for `uptimeMs`. */
  nextDelayMs(uptimeMs: number): number {
    const delayMs = uptimeMs >= resetAfterMs ? 0 : this.#delayMs;
    this.#delayMs = Math.min(maxDelayMs, Math.max(firstDelayMs, 2 * delayMs));
    return delayMs;
  }
}
