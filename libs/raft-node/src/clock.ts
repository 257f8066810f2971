export interface Clock {
  /** Milliseconds since the epoch. May jump. */
  wall(): number;
  /** The clock that a leader uses to timestamp entries. Defaults to `wall`. */
  stamp?(): number;
  /** Monotonic milliseconds, on the same scale as `performance.now()`. */
  monotonic(): number;
  /** Calls `work` once after `ms`, and returns a function that cancels it. Does not keep the process alive. */
  after(ms: number, work: () => void): () => void;
}

export const systemClock: Clock = {
  wall: () => Date.now(),
  monotonic: () => performance.now(),
  after: (ms, work) => {
    const timer = setTimeout(work, ms);
    timer.unref();
    return () => clearTimeout(timer);
  },
};
