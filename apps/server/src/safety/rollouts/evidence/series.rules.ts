// Records the time series of one app and signal, such as failed responses, for the plots of a rollout. A sample holds
// running totals, and a point describes the period between two samples. Dropping a sample therefore merges two periods,
// which loses detail but no failure. recording.rules.ts takes the samples.
// In a `Count`, `all` is the number of events, and `bad` that of the failed ones or, for latency, their total time in
// milliseconds.
import type { Count } from '../../instances/counters.rules';

export interface Sample {
  /** The time since the start of the rollout. */
  readonly seconds: number;
  /** The totals with the change (holders) and without it (controls). */
  readonly with: Count;
  readonly without: Count;
}

/** The shares of failed events, or the mean latencies, since the previous point. A tuple takes less space to store. */
export type Point = readonly [seconds: number, withChange: number | null, without: number | null];

const maxSamples = 120;
/** The newest samples keep their detail, because they show a halt and the recovery. */
const detailedSamples = 40;
/**
 * The time between two samples, in report intervals: the minimum applies if the holders have reported new work, and the
 * maximum if not. The minimum is below 1, so that a slightly early report still gets its sample.
 */
const minIntervals = 0.8;
const maxIntervals = 2;

/** Adds the sample if enough time has passed since the last one. `intervalSeconds` is the time between two reports. */
export function addIfDue(samples: readonly Sample[], sample: Sample, intervalSeconds: number): readonly Sample[] {
  const last = samples.at(-1);
  if (!last) return [sample];
  const hasNewWork = sample.with.all > last.with.all;
  const dueSeconds = intervalSeconds * (hasNewWork ? minIntervals : maxIntervals);
  if (sample.seconds - last.seconds < dueSeconds) return samples;
  const retained = samples.length < maxSamples ? samples : mergeShortestPeriods(samples);
  return [...retained, sample];
}

/** Replaces the last sample, so that the last period ends at an exact time, such as that of a halt. */
export function endAt(samples: readonly Sample[], sample: Sample): readonly Sample[] {
  // The first sample is never replaced, because it marks the start of the first period.
  const retained = samples.length > 1 ? samples.slice(0, -1) : samples;
  return [...retained, sample];
}

/**
 * Drops the sample whose neighbors are closest in time, which keeps a rollout of any length evenly covered. The newest
 * samples (`detailedSamples`) are exempt.
 */
function mergeShortestPeriods(samples: readonly Sample[]): readonly Sample[] {
  const lastDroppableIndex = samples.length - detailedSamples;
  const gaps = samples.map((_, index) => (index <= lastDroppableIndex ? gapIfDropped(samples, index) : Infinity));
  const droppedIndex = gaps.indexOf(Math.min(...gaps));
  return samples.toSpliced(droppedIndex, 1);
}

/** Returns the seconds between the neighbors of a sample, or Infinity at either end of the series. */
function gapIfDropped(samples: readonly Sample[], index: number): number {
  const previous = samples[index - 1];
  const next = samples[index + 1];
  return previous && next ? next.seconds - previous.seconds : Infinity;
}

/** Returns null for a period without events. For latency, `bad` is the total time, so the result is the mean. */
function badShareBetween(from: Count | undefined, to: Count | undefined): number | null {
  if (!from || !to || to.all <= from.all) return null;
  const share = (to.bad - from.bad) / (to.all - from.all);
  return Number(share.toPrecision(3));
}

export const toPoints = (samples: readonly Sample[]): readonly Point[] =>
  samples.map((sample, index) => {
    const previous = samples[index - 1];
    const next = samples[index + 1];
    const withChange = badShareBetween(previous?.with, sample.with);
    // Samples follow the holders' reports. If no control reported in this period, average over it and the next one.
    const without =
      badShareBetween(previous?.without, sample.without) ?? badShareBetween(previous?.without, next?.without);
    return [Number(sample.seconds.toFixed(1)), withChange, without];
  });
