// Defines how much good work each signal requires, and the periods over which clients count it.
// Each signal scores the work of the holders, or of the controls, against their baseline, and debt.rules.ts adds up the shortfalls.
// DESIGN.md has the reason for every constant.
import { scaleToStage } from './comparison.rules';
import type { Count } from './counters.rules';
import type { Progress } from './progress.rules';

export const builtInSignals = ['responses', 'stalls', 'calls', 'probes', 'refusals', 'latency'] as const;
export type SignalKind = (typeof builtInSignals)[number] | 'outcomes';

/** A signal is named by its kind, except that each name given to `config.record` is a signal with this prefix. */
export const outcomePrefix = 'outcomes:';
export const maxOutcomes = 10;

export const kindOf = (signal: string): SignalKind =>
  signal.startsWith(outcomePrefix) ? 'outcomes' : (signal as SignalKind);

/** Requests and jobs are what a service exists for. The other signals describe how it handles them. */
export const isResponsesOrOutcomes = (signal: string): boolean =>
  signal === 'responses' || kindOf(signal) === 'outcomes';

/** Refusals and latency are not failures in themselves, so they have no fixed limit to apply without a baseline. */
export const isFailureSignal = (signal: string): boolean => signal !== 'refusals' && signal !== 'latency';

/** The behavior of the holders or the controls before the change. */
export interface SignalBaseline {
  /** The bad share, or the mean latency in milliseconds. */
  readonly share: number;
  /** The good events per second of one process. Undefined if there were too few events to tell. */
  readonly goodRate: number | undefined;
}

export interface Work extends Count {
  /** The time that the counts cover, summed over the processes. */
  readonly seconds: number;
}

/** Both fields are numbers of events, or milliseconds for latency. */
export interface Score {
  /** How much worse the work was than the signal allows. Negative if it was better. */
  readonly shortfall: number;
  /** The amount that the shortfall is relative to: the required good events, or the total time. Zero without work. */
  readonly requiredWork: number;
}

interface SignalRule {
  /** A noisy signal often fails by chance or during a warm-up, so it halts later. The manual calls it slow. */
  readonly isNoisy: boolean;
  /** The words that follow the counts in a message. */
  readonly label: string;
  readonly score: (work: Work, baseline: SignalBaseline) => Score;
}

export const nothingRequired: Score = { shortfall: 0, requiredWork: 0 };

function requireGoodEvents({ all, bad }: Count, requiredCount: number): Score {
  const goodCount = Math.max(0, all - bad);
  return { shortfall: requiredCount - goodCount, requiredWork: requiredCount };
}

/** The baseline's failure share may grow by this factor. */
const toleratedFactor = 1.5;
/** If the baseline predicts 100 requests that are not refused, 25 are enough. */
const minAcceptedShare = 0.25;
/** If a response took 10 ms before, it may now take 3 * 10 ms + 20 ms. */
const toleratedSlowdown = 3;
const toleratedDelayMs = 20;

/**
 * Requires `goodShare` of the events to succeed, less an allowance for the failures that were normal before the change.
 * For example, if 10% failed before, a requirement of 95% drops to 95% - 1.5 * 10% = 80%.
 */
const requireShare =
  (goodShare: number): SignalRule['score'] =>
  (work, baseline) => {
    const requiredShare = Math.max(0, goodShare - toleratedFactor * baseline.share);
    return requireGoodEvents(work, work.all * requiredShare);
  };

/**
 * Requires `minAcceptedShare` of the accepted requests that the baseline predicts. Refusals are 3xx and 4xx responses.
 */
function scoreRefusals({ all, bad, seconds }: Work, { share, goodRate }: SignalBaseline): Score {
  if (goodRate === undefined) return nothingRequired;
  const expectedByShare = all * Math.max(0, 1 - share);
  const expectedByRate = goodRate * seconds;
  // A vulnerability scanner's 404s raise `all`, and so `expectedByShare`, although no good response is missing.
  const expected = Math.min(expectedByShare, expectedByRate);
  return requireGoodEvents({ all, bad }, expected * minAcceptedShare);
}

/** The shortfall is the time by which the responses exceeded their budget. */
function scoreLatency({ all, bad: totalMs }: Work, { share: meanMs, goodRate }: SignalBaseline): Score {
  const hasBaseline = goodRate !== undefined;
  if (!hasBaseline || all === 0) return nothingRequired;
  const budgetMs = all * (toleratedSlowdown * meanMs + toleratedDelayMs);
  return { shortfall: totalMs - budgetMs, requiredWork: totalMs };
}

export const signalRules: Readonly<Record<SignalKind, SignalRule>> = {
  responses: { isNoisy: false, label: 'responses failed', score: requireShare(0.95) },
  stalls: { isNoisy: false, label: 'seconds were stalled', score: requireShare(0.95) },
  outcomes: { isNoisy: false, label: 'outcomes failed', score: requireShare(0.95) },
  calls: { isNoisy: true, label: 'outgoing calls failed', score: requireShare(0.85) },
  probes: { isNoisy: true, label: 'seconds had failing health probes', score: requireShare(0.85) },
  refusals: { isNoisy: true, label: 'requests were refused or redirected', score: scoreRefusals },
  latency: { isNoisy: true, label: 'per response', score: scoreLatency },
};

const formatNumber = (number: number): string => Math.round(number).toLocaleString('en-US');

const formatFailures = ({ all, bad }: Count): string => `${formatNumber(bad)} of ${formatNumber(all)}`;
const formatMeanTime = ({ all, bad: totalMs }: Count): string => `${formatNumber(totalMs / Math.max(1, all))} ms`;

/** Returns a clause such as "3 of 400 responses failed with the change, 9 of 5,000 without". */
export function describeCounts(signal: string, counts: Readonly<Record<'with' | 'without' | 'before', Count>>): string {
  const kind = kindOf(signal);
  const format = kind === 'latency' ? formatMeanTime : formatFailures;
  const name = kind === 'outcomes' ? `${JSON.stringify(signal.slice(outcomePrefix.length))} ` : '';
  const other = counts.without.all > 0 ? 'without' : 'before';
  const comparison = counts[other].all > 0 ? `, ${format(counts[other])} ${other}` : '';
  return `${format(counts.with)} ${name}${signalRules[kind].label} with the change${comparison}`;
}

type StageLength = Pick<Progress, 'stageMs'>;

/** A short stage would otherwise spend most of its time waiting for the next report. */
export const reportIntervalOf = ({ stageMs }: StageLength): number => Math.min(5_000, stageMs / 2);

/**
 * Returns the periods for clients' counters. `warmUpMs` is the grace period of a starting process, and `beforeMs` is
 * how far back its counts from before the change reach.
 */
export const counterPeriodsOf = (rollout: StageLength): Readonly<Record<'warmUpMs' | 'beforeMs', number>> => ({
  warmUpMs: scaleToStage(30_000, rollout),
  beforeMs: 600_000,
});

/** Clients of 0.5.0 count in two sliding windows instead, of the lengths `recentMs` and `totalMs`. */
export const signalWindowsOf = (
  rollout: StageLength,
): Readonly<Record<'warmUpMs' | 'recentMs' | 'totalMs', number>> => ({
  warmUpMs: scaleToStage(30_000, rollout),
  recentMs: scaleToStage(60_000, rollout),
  totalMs: scaleToStage(600_000, rollout),
});
