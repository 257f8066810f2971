/** The library's clock, which tests can replace. */
export interface Clock {
  /** Monotonic milliseconds. */
  now(): number;
  /** Unix time in milliseconds, for stored timestamps. */
  date(): number;
  /**
   * Starts a timer and returns a function that cancels it. The timer only keeps the process alive if `holds` is passed.
   */
  after(ms: number, run: () => void, holds?: 'holds'): () => void;
}

export const systemClock: Clock = {
  now: () => performance.now(),
  date: () => Date.now(),
  after: (ms, run, holds) => {
    const timer = setTimeout(run, ms);
    if (holds === undefined) timer.unref();
    return () => clearTimeout(timer);
  },
};
