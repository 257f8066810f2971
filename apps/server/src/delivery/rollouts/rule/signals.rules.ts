// Defines how much good work each signal requires, and the periods over which clients count it.
// Each signal scores the work of some processes against their baseline, and debt.rules.ts adds up the shortfalls.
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
export const countsMainWork = (signal: string): boolean => signal === 'responses' || kindOf(signal) === 'outcomes';

/** Refusals and latency are no failures in themselves, so they can only be compared with a baseline. */
export const countsFailures = (signal: string): boolean => signal !== 'refusals' && signal !== 'latency';

/** The behavior of some processes before the change. */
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

/** Work is failing if `achieved` is below `required`. Both are numbers of good events, or milliseconds for latency. */
export interface Score {
  readonly achieved: number;
  readonly required: number;
}

interface SignalRule {
  /** A fast signal rarely fails by chance, so it halts sooner. */
  readonly isFast: boolean;
  /** The words that follow the counts in a message. */
  readonly label: string;
  readonly score: (work: Work, baseline: SignalBaseline) => Score;
}

export const nothingRequired: Score = { achieved: 0, required: 0 };

const toleratedFactor = 1.5;
const minAcceptedShare = 0.25;
const toleratedSlowdown = 3;
const toleratedDelayMs = 20;

/**
 * Requires `goodShare` of the events to succeed, less an allowance for the failures that were normal before the change.
 * For example, if 10% failed before, a requirement of 95% drops to 95% - 1.5 * 10% = 80%.
 */
const requireShare =
  (goodShare: number): SignalRule['score'] =>
  ({ all, bad }, baseline) => ({
    achieved: Math.max(0, all - bad),
    required: all * Math.max(0, goodShare - toleratedFactor * baseline.share),
  });

/**
 * Requires `minAcceptedShare` of the accepted requests that the baseline predicts. A vulnerability scanner adds 404s
 * but takes no good responses away. It inflates the prediction by share, so the prediction by rate caps that.
 */
function scoreRefusals({ all, bad, seconds }: Work, { share, goodRate }: SignalBaseline): Score {
  if (goodRate === undefined) return nothingRequired;
  const expectedByShare = all * Math.max(0, 1 - share);
  const expectedByRate = goodRate * seconds;
  const expected = Math.min(expectedByShare, expectedByRate);
  return { achieved: Math.max(0, all - bad), required: expected * minAcceptedShare };
}

/**
 * Fails if the responses took longer than their time budget. Less time is better, so the sides of the score are
 * swapped: the budget is `achieved`, and the time taken is `required`.
 */
function scoreLatency({ all, bad: totalMs }: Work, { share: meanMs, goodRate }: SignalBaseline): Score {
  const hasBaseline = goodRate !== undefined;
  if (!hasBaseline || all === 0) return nothingRequired;
  const budgetMs = all * (toleratedSlowdown * meanMs + toleratedDelayMs);
  return { achieved: budgetMs, required: totalMs };
}

export const signalRules: Readonly<Record<SignalKind, SignalRule>> = {
  responses: { isFast: true, label: 'responses failed', score: requireShare(0.95) },
  stalls: { isFast: true, label: 'seconds were stalled', score: requireShare(0.95) },
  outcomes: { isFast: true, label: 'outcomes failed', score: requireShare(0.95) },
  calls: { isFast: false, label: 'outgoing calls failed', score: requireShare(0.85) },
  probes: { isFast: false, label: 'seconds had failing health probes', score: requireShare(0.85) },
  refusals: { isFast: false, label: 'requests were refused or redirected', score: scoreRefusals },
  latency: { isFast: false, label: 'per response', score: scoreLatency },
};

const formatNumber = (number: number): string => Math.round(number).toLocaleString('en-US');

/** Returns a clause such as "3 of 400 responses failed with the change, 9 of 5,000 without". */
export function describeCounts(signal: string, counts: Readonly<Record<'with' | 'without' | 'before', Count>>): string {
  const kind = kindOf(signal);
  const format = ({ all, bad }: Count): string =>
    kind === 'latency' ? `${formatNumber(bad / Math.max(1, all))} ms` : `${formatNumber(bad)} of ${formatNumber(all)}`;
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
