// Records the time series of one app and signal. Samples hold running totals, so dropping one loses detail but no failure.
import type { Count } from '../rule/counters.rules';

export interface Sample {
  /** The time since the start of the rollout. */
  readonly seconds: number;
  readonly with: Count;
  readonly without: Count;
}

/** The bad shares, or the mean latencies, since the previous point. A tuple keeps the stored evidence small. */
export type Point = readonly [seconds: number, withChange: number | null, without: number | null];

const maxSamples = 120;
/** The newest samples keep their detail, because they show a halt and the recovery. */
const detailedSamples = 40;
/** The time between two samples, in report intervals. The minimum is below 1 to allow for jitter. */
const minIntervals = 0.8;
const maxIntervals = 2;

/** Adds the sample if the holders have reported since the last one, or have had enough time to. */
export function addIfDue(samples: readonly Sample[], sample: Sample, reportSeconds: number): readonly Sample[] {
  const last = samples.at(-1);
  if (!last) return [sample];
  const hasNewWork = sample.with.all > last.with.all;
  const dueSeconds = reportSeconds * (hasNewWork ? minIntervals : maxIntervals);
  if (sample.seconds - last.seconds < dueSeconds) return samples;
  return [...(samples.length < maxSamples ? samples : withoutDensest(samples)), sample];
}

/** Extends the last period to this sample, so that the next period begins exactly there. */
export const endAt = (samples: readonly Sample[], sample: Sample): readonly Sample[] => [
  ...(samples.length > 1 ? samples.slice(0, -1) : samples),
  sample,
];

/** Drops the sample whose neighbors are closest, which keeps a rollout of any length evenly covered. */
function withoutDensest(samples: readonly Sample[]): readonly Sample[] {
  const spans = samples
    .slice(0, -detailedSamples)
    .map((before, index) => (samples[index + 2]?.seconds ?? Infinity) - before.seconds);
  return samples.toSpliced(spans.indexOf(Math.min(...spans)) + 1, 1);
}

function levelBetween(from: Count | undefined, to: Count | undefined): number | null {
  if (!from || !to || to.all <= from.all) return null;
  return Number(((to.bad - from.bad) / (to.all - from.all)).toPrecision(3));
}

export const toPoints = (samples: readonly Sample[]): readonly Point[] =>
  samples.map((sample, index) => {
    const [previous, next] = [samples[index - 1], samples[index + 1]];
    const withChange = levelBetween(previous?.with, sample.with);
    // Samples follow the holders' reports. If no control reported in this period, average over it and the next one.
    const without = levelBetween(previous?.without, sample.without) ?? levelBetween(previous?.without, next?.without);
    return [Number(sample.seconds.toFixed(1)), withChange, without];
  });
