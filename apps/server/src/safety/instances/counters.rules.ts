// The cumulative counts that processes report, in one form for every signal.

/** docs/reference/halting-rule.md#signals defines what each of these counts, and which events are bad. */
export const builtInSignals = ['responses', 'stalls', 'calls', 'probes', 'refusals', 'latency'] as const;

/** A program counts the results of its jobs with `config.record(name, …)`. Each name is a signal with this prefix. */
export const outcomePrefix = 'outcomes:';
export const maxOutcomes = 10;

export interface Count {
  readonly all: number;
  /** The number of bad events. For latency, it is the total time in milliseconds, so that `bad / all` is the mean. */
  readonly bad: number;
}

/** The work of one process in one period. */
export interface Counters {
  readonly seconds: number;
  /** The counts by signal. A signal that the process cannot measure is missing. */
  readonly counts: Readonly<Partial<Record<string, Count>>>;
}

/** The work in the ten minutes before the process became a holder or control, and its running totals since then. */
export type ReportedCounters = Readonly<Record<'before' | 'since', Counters>>;

export const noCount: Count = { all: 0, bad: 0 };
export const noCounters: Counters = { seconds: 0, counts: {} };

export const addCounts = (a: Count, b: Count): Count => ({ all: a.all + b.all, bad: a.bad + b.bad });

/** Returns the work between two readings of cumulative counters. A counter that has fallen gives 0. */
export function subtract(current: Counters, previous: Counters): Counters {
  const counts: Record<string, Count> = {};
  for (const signal in current.counts) {
    const { all, bad } = current.counts[signal] ?? noCount;
    const earlier = previous.counts[signal] ?? noCount;
    counts[signal] = { all: Math.max(0, all - earlier.all), bad: Math.max(0, bad - earlier.bad) };
  }
  return { seconds: Math.max(0, current.seconds - previous.seconds), counts };
}
