// Keeps ten minutes of a service's signals, so that a health report can count the work in any recent period.
// signal-source.ts defines the signals. Most count `all` events and the `bad` ones. `latency` has a total time instead,
// and `outcomes` has one count for each kind of job. Times are monotonic milliseconds from `Clock.now`.
import type { Clock } from '../common/clock';
import type { Count, Latency, SignalSource, SignalTotals } from './signal-source';

/** How much each signal's totals grew in one period, in whole numbers. */
export interface Counters extends SignalTotals {
  readonly seconds: number;
}

/** The running totals at one point in time. */
export interface Sample {
  readonly at: number;
  /** The signals that the source measured at this time. */
  readonly measured: SignalTotals;
  /**
   * The latest totals of every signal so far, including those that are absent from `measured`. A period starts from
   * these: if a signal disappears at 100 and returns at 110, it has grown by 10, not by 110.
   */
  readonly known: SignalTotals;
}

const sampleIntervalMs = 1_000;
/** Ten minutes are 600 intervals, which need a sample at both ends. */
const maxSamples = 601;

/**
 * Samples the running totals of a service's signals every second. The difference between two samples is the work done
 * between them. Sampling never pauses, because a rollout needs the minutes before its start for comparison.
 */
export class SignalHistory {
  readonly #samples: Sample[] = [];
  #known: SignalTotals = {};
  #cancelTick: () => void = () => undefined;

  constructor(
    private readonly source: SignalSource,
    private readonly clock: Clock,
  ) {
    this.#tick();
  }

  sampleNow(): Sample {
    const measured = this.source.read();
    const outcomes = { ...this.#known.outcomes, ...measured.outcomes };
    this.#known = { ...this.#known, ...measured, outcomes };
    return { at: this.clock.now(), measured, known: this.#known };
  }

  /** Returns the first stored sample at or after this time. */
  findSample(at: number): Sample | undefined {
    return this.#samples.find((sample) => sample.at >= at);
  }

  /** Returns the last stored sample that is at least this old, or else the oldest one. */
  sampleAgo(ageMs: number): Sample {
    const at = this.clock.now() - ageMs;
    return this.#samples.findLast((sample) => sample.at <= at) ?? (this.#samples[0] as Sample);
  }

  /** Counts from `at`, a time in the last ten minutes, until `end`. The period is empty if `at` is after `end`. */
  countSince(at: number, end: Sample = this.sampleNow()): Counters {
    const first = at <= end.at ? this.findSample(at) : undefined;
    return countBetween(first ?? end, end);
  }

  stop(): void {
    this.#cancelTick();
  }

  #tick(): void {
    this.#samples.push(this.sampleNow());
    if (this.#samples.length > maxSamples) this.#samples.shift();
    this.#cancelTick = this.clock.after(sampleIntervalMs, () => this.#tick());
  }
}

/** Returns whether the source could measure any signal at the time of the sample. */
export const isMeasured = ({ measured }: Sample): boolean => Object.keys(measured).length > 0;

export function countBetween(first: Sample, last: Sample): Counters {
  const { latency, outcomes, ...counts } = last.measured;
  const { latency: firstLatency, outcomes: firstOutcomes = {}, ...firstCounts } = first.known;
  return {
    seconds: toWhole((last.at - first.at) / 1_000),
    ...subtractEach(counts, firstCounts),
    ...(latency && { latency: subtractLatency(latency, firstLatency) }),
    ...(outcomes && { outcomes: subtractEach(outcomes, firstOutcomes) }),
  };
}

function subtractEach(last: Record<string, Count>, first: Record<string, Count>): Record<string, Count> {
  return Object.fromEntries(Object.entries(last).map(([name, count]) => [name, subtract(count, first[name])]));
}

/** Rounds the good and the bad part separately, so that neither decreases from one report to the next. */
function subtract(last: Count, first: Count = { all: 0, bad: 0 }): Count {
  const bad = last.bad - first.bad;
  const good = last.all - first.all - bad;
  return { all: toWhole(good) + toWhole(bad), bad: toWhole(bad) };
}

function subtractLatency(last: Latency, first: Latency = { all: 0, totalMs: 0 }): Latency {
  return { all: toWhole(last.all - first.all), totalMs: toWhole(last.totalMs - first.totalMs) };
}

/** Rounds a value, and turns a negative one or NaN into 0. */
const toWhole = (value: number): number => (value > 0 ? Math.round(value) : 0);
