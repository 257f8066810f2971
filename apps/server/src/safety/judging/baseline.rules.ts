// Computes baselines: the failure share (`badPerEvent`) and the throughput (`goodRate`) of each signal, such as
// responses, before a change. signals.rules.ts compares later work with them. There are two sources:
// - the app's baseline (`earlierShares` and `earlierRates`), which is taken before any process has the change, and
//   lowered if that failure turns out to be over;
// - each process's own counts from the ten minutes before it became a holder or control. That may be in a later stage
//   of a rollout, when other processes already have the change.
import type { Count } from '../instances/counters.rules';
import { isFailureSignal, type SignalBaseline, type Work } from './signals.rules';
import type { AppBaseline } from './trial.rules';

/** Fewer events give no usable mean or rate. */
export const minSampleSize = 20;
/** An app was healthy before the change if its failure share was below this. */
export const healthyShare = 0.05;
/** From this failure share on, work counts as failing, whatever is normal for the app. */
export const failingShare = 0.5;
/** From this failure share on, enough work is an outage. */
export const outageShare = 0.8;
/**
 * In a healthy app, this caps the failure share that a process takes from its own earlier counts. It is high enough to
 * excuse one faulty machine, and low enough that an outage still exceeds it.
 */
export const maxOwnShare = 0.4;

/**
 * Takes the number of events (`all`), the number that failed (`bad`), and the `seconds` that they cover, summed over
 * the processes.
 *
 * `goodRate` is the number of good events per second of one process, or undefined if there are too few events. Too few
 * events are also padded with successes, so that they cannot excuse much: one failure in two requests gives a share of
 * 5% instead of 50%.
 */
export function toSignalBaseline(signal: string, { all, bad, seconds }: Work): SignalBaseline {
  const paddedCount = Math.max(all, minSampleSize);
  // The floor of one second avoids a division by zero.
  const toRate = (count: number): number | undefined =>
    all < minSampleSize ? undefined : count / Math.max(1, seconds);
  if (signal !== 'latency') return { badPerEvent: bad / paddedCount, goodRate: toRate(Math.max(0, all - bad)) };
  // Latency counts only good responses, and its `bad` is their total time. Padding lowers the mean of a few responses,
  // which is harmless: latency is not judged without a `goodRate`.
  const paddedMeanMs = bad / paddedCount;
  return { badPerEvent: paddedMeanMs, goodRate: toRate(all) };
}

/** An app without a baseline in the signal is not known to have been healthy. */
export const wasAppHealthy = (signal: string, { earlierShares }: AppBaseline): boolean =>
  (earlierShares?.[signal] ?? Infinity) < healthyShare;

/**
 * Returns the baseline for the processes whose own earlier counts are `before`. It takes the more tolerant value from
 * the two sources: the higher failure share, and the lower throughput.
 */
export function baselineOf(signal: string, before: Work, app: AppBaseline): SignalBaseline {
  const own = toSignalBaseline(signal, before);
  const appBadPerEvent = app.earlierShares?.[signal];
  const appRate = app.earlierRates?.[signal];
  // Instances that got the change earlier can make other instances fail, for example by overloading a shared database.
  // `maxOwnShare` keeps such an outage from becoming the baseline of those instances. It does not apply to latency,
  // which is in milliseconds, or to an app that was already unhealthy, for which a high share may be normal.
  const isShare = signal !== 'latency';
  const ownBadPerEvent =
    isShare && wasAppHealthy(signal, app) ? Math.min(own.badPerEvent, maxOwnShare) : own.badPerEvent;
  return {
    badPerEvent: Math.max(ownBadPerEvent, appBadPerEvent ?? 0),
    goodRate: own.goodRate === undefined ? appRate : Math.min(own.goodRate, appRate ?? Infinity),
  };
}

/** Returns the baseline's failure share, which does not depend on how long the counts took. */
export const earlierShareOf = (signal: string, before: Count, app: AppBaseline): number =>
  baselineOf(signal, { ...before, seconds: 0 }, app).badPerEvent;

/** Returns whether at least half of the signal's events failed before the change. The requirement is then 20% or less. */
export const wasFailingBefore = (signal: string, before: Count, app: AppBaseline): boolean =>
  isFailureSignal(signal) && earlierShareOf(signal, before, app) >= failingShare;

/** Returns whether either source has enough events for a baseline. */
export const hasBaseline = (signal: string, before: Count, app: AppBaseline): boolean =>
  before.all >= minSampleSize || app.earlierRates?.[signal] !== undefined;
