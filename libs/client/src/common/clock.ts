/** The library's clock, which tests can replace. */
export interface Clock {
  /** Monotonic milliseconds. */
  now(): number;
  /** Unix time in milliseconds, for stored timestamps. */
  date(): number;
  /**
   * Starts a timer and returns a function that cancels it. The timer keeps the process alive only if the third
   * argument is `'keep-process-alive'`.
   */
  after(ms: number, run: () => void, keepAlive?: 'keep-process-alive'): () => void;
}

export const systemClock: Clock = {
  now: () => performance.now(),
  date: () => Date.now(),
  after: (ms, run, keepAlive) => {
    // The time until a deadline is negative once it has passed, and Node warns about such a delay.
    const timer = setTimeout(run, Math.max(0, ms));
    // In an emulated browser, such as Jest's jsdom, a timer is a number.
    if (keepAlive === undefined) timer.unref?.();
    return () => clearTimeout(timer);
  },
};
