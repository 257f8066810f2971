// The counts that processes report, in one form for every signal and every release of the clients.
// Current clients send cumulative counters (`ReportedCounters`). Clients of 0.5.0 send sliding windows (`Signals`),
// which this file converts.
import type { VersionedFeature } from '../../storage/consensus/command';

/**
 * The cluster version from which clients are asked for counters. That version rises once all nodes support it (see
 * docs/operate/upgrade.md), and older nodes reject a report that has counters.
 */
export const rolloutCountersFeature = { since: 6 } as const satisfies VersionedFeature;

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

/** The counts of one period (a window) in the report of a 0.5.0 client. */
export interface SignalCounts {
  readonly responses: number;
  readonly failedResponses: number;
  readonly seconds: number;
  readonly stalledSeconds: number;
}

/** Clients of 0.5.0 report a long sliding window (`total`) and a short one (`recent`) instead of `since`. */
export type Signals = Readonly<Record<'before' | 'total' | 'recent', SignalCounts>>;

/** The counts in a health report: `counters` from a current client, `signals` from a 0.5.0 client, or neither. */
export interface Measurements {
  readonly counters?: ReportedCounters | undefined;
  readonly signals?: Signals | undefined;
}

export const noCount: Count = { all: 0, bad: 0 };
export const noCounters: Counters = { seconds: 0, counts: {} };

export const addCounts = (a: Count, b: Count): Count => ({ all: a.all + b.all, bad: a.bad + b.bad });

/**
 * Converts a `share` of a window, by default all. For stalls, each second is one event, which is bad if the process was
 * blocked.
 */
const windowToCounters = (window: SignalCounts, share = 1): Counters => ({
  seconds: window.seconds * share,
  counts: {
    responses: { all: window.responses * share, bad: window.failedResponses * share },
    stalls: { all: window.seconds * share, bad: window.stalledSeconds * share },
  },
});

export const countersOf = ({ counters, signals }: Measurements = {}): ReportedCounters | undefined =>
  counters ?? (signals && { before: windowToCounters(signals.before), since: windowToCounters(signals.total) });

/** Also true for a report without any counts. */
export const isLegacyReport = ({ counters }: Measurements): boolean => counters === undefined;

/**
 * Returns the work of a process in one step, which is the time between two evaluations of its reports.
 * `previous` is its `counters.since` at the earlier evaluation.
 */
export function workInStep({ counters, signals }: Measurements, previous: Counters, stepSeconds: number): Counters {
  if (counters) return subtract(counters.since, previous);
  if (!signals) return noCounters;
  // Sliding windows cannot be subtracted, so this estimates: a step of 5 s gets a twelfth of a window of 60 s. A step
  // that is longer than the window gets the whole window.
  const shareOfWindow = stepSeconds / Math.max(stepSeconds, signals.recent.seconds);
  return windowToCounters(signals.recent, shareOfWindow);
}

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
