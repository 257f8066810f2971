// Defines the signals, and how much good work each of them requires. A signal is one measure of a process's work:
// responses (5xx fail), refusals (3xx and 4xx), latency, outgoing calls, health probes, stalls (the seconds in which
// the process was blocked) and outcomes (the results of jobs, which a program records under names of its choice).
// Each signal counts events: responses, calls, jobs or, for probes and stalls, seconds.
//
// A signal scores the work of the processes with a change (holders), or of those without it (controls), against their
// behavior before the change (the baseline). debt.rules.ts adds up the shortfalls over time.
// DESIGN.md has the reason for every constant.
import { type builtInSignals, type Count, outcomePrefix } from '../instances/counters.rules';

export type SignalKind = (typeof builtInSignals)[number] | 'outcomes';

export const kindOf = (signal: string): SignalKind =>
  signal.startsWith(outcomePrefix) ? 'outcomes' : (signal as SignalKind);

/** Requests and jobs are what a service exists for. The other signals describe how it handles them. */
export const isResponsesOrOutcomes = (signal: string): boolean =>
  signal === 'responses' || kindOf(signal) === 'outcomes';

/** Refusals and latency are not failures in themselves, so they have no fixed limit to apply without a baseline. */
export const isFailureSignal = (signal: string): boolean => signal !== 'refusals' && signal !== 'latency';

/** The behavior of the holders or the controls before the change. */
export interface SignalBaseline {
  /** `bad / all`: the share of events that failed or, for latency, the mean time in milliseconds. */
  readonly badPerEvent: number;
  /**
   * The good events per second of one process. Undefined if there were too few events, in which case refusals and
   * latency are not scored.
   */
  readonly goodRate: number | undefined;
}

/** `all` counts events, and `bad` the failed ones. For latency, `bad` is the events' total time in milliseconds. */
export interface Work extends Count {
  /** The time that the counts cover, summed over the processes. */
  readonly seconds: number;
}

/** How some work compares with its signal's requirement. Both fields are events, or milliseconds for latency. */
export interface Score {
  /** How much worse the work was than the signal allows. Negative if it was better. */
  readonly shortfall: number;
  /** The upper bound of the shortfall, so that `shortfall / scale` is 1 in a total outage. Zero without work. */
  readonly scale: number;
}

interface SignalRule {
  /** A noisy signal often fails by chance or during a warm-up, so it must fail for longer before a change is blamed. */
  readonly isNoisy: boolean;
  /** The words that follow the counts in a message. */
  readonly label: string;
  readonly score: (work: Work, baseline: SignalBaseline) => Score;
}

export const nothingRequired: Score = { shortfall: 0, scale: 0 };

function requireGoodEvents({ all, bad }: Count, requiredCount: number): Score {
  const goodCount = Math.max(0, all - bad);
  return { shortfall: requiredCount - goodCount, scale: requiredCount };
}

/** The baseline's failure share may grow by this factor. */
const toleratedFactor = 1.5;
/** A request is accepted if it is not refused. If the baseline predicts 100 accepted requests, 25 are enough. */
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
    const requiredShare = Math.max(0, goodShare - toleratedFactor * baseline.badPerEvent);
    return requireGoodEvents(work, work.all * requiredShare);
  };

/** Requires `minAcceptedShare` of the accepted requests that the baseline predicts. `bad` counts the refusals. */
function scoreRefusals({ all, bad, seconds }: Work, { badPerEvent: refusedShare, goodRate }: SignalBaseline): Score {
  if (goodRate === undefined) return nothingRequired;
  const expectedByShare = all * Math.max(0, 1 - refusedShare);
  const expectedByRate = goodRate * seconds;
  // The lower prediction applies. A vulnerability scanner's 404s raise `expectedByShare`, and a drop in traffic leaves
  // `expectedByRate` too high, although in neither case has a good request been refused.
  const expected = Math.min(expectedByShare, expectedByRate);
  return requireGoodEvents({ all, bad }, expected * minAcceptedShare);
}

/** The shortfall is the time over budget. If responses take 200 ms against a budget of 50 ms, it is 150 of 200. */
function scoreLatency({ all, bad: totalMs }: Work, { badPerEvent: meanMs, goodRate }: SignalBaseline): Score {
  const hasBaseline = goodRate !== undefined;
  if (!hasBaseline || all === 0) return nothingRequired;
  const budgetMs = all * (toleratedSlowdown * meanMs + toleratedDelayMs);
  return { shortfall: totalMs - budgetMs, scale: totalMs };
}

export const signalRules: Readonly<Record<SignalKind, SignalRule>> = {
  // Healthy instances differ by a few percentage points, so no signal requires 100%.
  responses: { isNoisy: false, label: 'responses failed', score: requireShare(0.95) },
  stalls: { isNoisy: false, label: 'seconds were stalled', score: requireShare(0.95) },
  outcomes: { isNoisy: false, label: 'outcomes failed', score: requireShare(0.95) },
  // These two require less, because retries hide many failed calls, and one failed probe marks ten seconds as bad.
  calls: { isNoisy: true, label: 'outgoing calls failed', score: requireShare(0.85) },
  probes: { isNoisy: true, label: 'seconds had failing health probes', score: requireShare(0.85) },
  refusals: { isNoisy: true, label: 'requests were refused or redirected', score: scoreRefusals },
  latency: { isNoisy: true, label: 'per response', score: scoreLatency },
};

const numberFormat = new Intl.NumberFormat('en-US');
const formatNumber = (number: number): string => numberFormat.format(Math.round(number));

const formatFailures = ({ all, bad }: Count): string => `${formatNumber(bad)} of ${formatNumber(all)}`;
const formatMeanTime = ({ all, bad: totalMs }: Count): string => `${formatNumber(totalMs / Math.max(1, all))} ms`;

/**
 * Returns a clause such as "3 of 400 responses failed with the change, 9 of 5,000 without". The counts are those of the
 * holders (`with`), of the controls (`without`), and from `before` the change.
 */
export function describeCounts(
  signal: string,
  counts: Readonly<Record<'with' | 'without' | 'before', Count>>,
  circumstance = 'with the change',
): string {
  const kind = kindOf(signal);
  const format = kind === 'latency' ? formatMeanTime : formatFailures;
  const name = signal.startsWith(outcomePrefix) ? `${JSON.stringify(signal.slice(outcomePrefix.length))} ` : '';
  // The comparison is with the controls if they did any work, and otherwise with the time before the change.
  const other = counts.without.all > 0 ? 'without' : 'before';
  const comparison = counts[other].all > 0 ? `, ${format(counts[other])} ${other}` : '';
  return `${format(counts.with)} ${name}${signalRules[kind].label} ${circumstance}${comparison}`;
}
