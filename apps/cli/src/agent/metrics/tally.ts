/** The sums over the series of one family. */
export interface Tally {
  good: number;
  refused: number;
  bad: number;
  goodProbes: number;
  badProbes: number;
  /** The number of responses in `timedMs`. */
  timed: number;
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

/** Returns undefined if a count has decreased. A sum of durations can also decrease through rounding. */
export function increaseOf(previous: Tally, current: Tally): Tally | undefined {
  if (countFields.some((field) => current[field] < previous[field])) return undefined;
  const increase = emptyTally();
  for (const field of countFields) increase[field] = current[field] - previous[field];
  increase.timedMs = Math.max(0, current.timedMs - previous.timedMs);
  return increase;
}
