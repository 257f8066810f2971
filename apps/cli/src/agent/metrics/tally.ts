/** The counts of one kind of work, such as HTTP responses, summed over all its series on a Prometheus page. */
export interface Tally {
  good: number;
  /** Redirects and client errors. */
  refused: number;
  bad: number;
  /** Health probes are counted only here and in `badProbes`. */
  goodProbes: number;
  badProbes: number;
  /** The number of responses in `timedMs`. */
  timed: number;
  /** The total duration of the good responses. */
  timedMs: number;
}

const countFields = ['good', 'refused', 'bad', 'goodProbes', 'badProbes', 'timed'] as const;

export const emptyTally = (): Tally => ({
  good: 0,
  refused: 0,
  bad: 0,
  goodProbes: 0,
  badProbes: 0,
  timed: 0,
  timedMs: 0,
});

/** Returns the growth between two scrapes, or undefined if a count has decreased, as it does after a restart. */
export function increaseOf(previous: Tally, current: Tally): Tally | undefined {
  if (countFields.some((field) => current[field] < previous[field])) return undefined;
  const increase = emptyTally();
  for (const field of countFields) increase[field] = current[field] - previous[field];
  // Rounding can make a sum of durations decrease slightly.
  increase.timedMs = Math.max(0, current.timedMs - previous.timedMs);
  return increase;
}
