// A finding says that a signal of an app stands out during a rollout. Findings never make a stage wait or halt: the
// halting rule in ../rule/verdict.rules.ts decides that. They have two uses:
// - The evidence shows them to the user.
// - After a halt, recovery.rules.ts waits for each signal that a finding marks as harmed.
//
// A baseline is how a signal behaved before the change. `Work` is a `Count` with the seconds that it covers.
import type { Count } from '../../instances/counters.rules';
import { baselineOf, hasBaseline, minSampleSize } from '../../judging/baseline.rules';
import type { Episode } from '../../judging/scorecard.rules';
import { isFailureSignal, kindOf, type SignalBaseline, signalRules, type Work } from '../../judging/signals.rules';
import type { SignalAtFailure } from '../../judging/streak.rules';
import type { AppProgress, Progress } from '../rule/progress.rules';

/**
 * - `worse`: the holders do badly, and the controls do not.
 * - `failing-anyway`: the holders do badly, but so do the controls. Without enough controls, it means that the app did
 *   badly before the rollout too.
 * - `ignored`: the change request ignores the signal.
 */
export const findings = ['worse', 'failing-anyway', 'ignored'] as const;
export type Finding = (typeof findings)[number];

/** The counts of one signal of one app. */
export interface Row<Counts extends Count = Count> {
  readonly app: string;
  readonly signal: string;
  /** The holders' counts, with the change. */
  readonly with: Counts;
  /** The controls' counts. */
  readonly without: Counts;
  /** The app's counts from before the rollout. */
  readonly before: Counts;
  readonly finding?: Finding | undefined;
  /** The holders' counts since they began to fail, if the halting rule suspects the signal. It is not stored. */
  readonly inFailure?: Count | undefined;
  /** Whether the app's holders have stopped getting work, which the totals do not show. */
  readonly hasStoppedWorking?: boolean | undefined;
}

/** Fewer unexpected failures than this can happen by chance. */
const minExcessFailures = 3;
const frequentFailureShare = 0.1;
/** Other counts are similarly bad if their share of bad events is at least this fraction of the holders' share. */
const minSimilarRatio = 0.5;

export const isHarmed = ({ finding }: Row): boolean => finding === 'worse' || finding === 'failing-anyway';

/** Returns the share of bad events. For latency, `bad` is the total time, so this is the mean. */
export const shareOf = ({ all, bad }: Count): number => (all > 0 ? bad / all : 0);

/**
 * Labels a row in one of three cases:
 * 1. The halting rule suspects the signal.
 * 2. The totals are clearly worse than the baseline, but the rule, which takes several reports, has not reacted yet.
 * 3. Failures are frequent, but the baseline allows them.
 */
export function findingOf(
  row: Row<Work>,
  rollout: Progress,
  app: AppProgress,
  episode: Episode | undefined,
): Finding | undefined {
  const { signal } = row;
  if (rollout.ignore.some((ignored) => ignored === kindOf(signal))) return 'ignored';
  if (episode) return labelRegression(episode);
  // If no holder has reported that it read the change, the totals say nothing about it. Only the halting rule can
  // suspect such an app, through the failures of its holders that wait for a restart.
  if (!app.isRead) return undefined;
  if (isClearlyFailing(row, app)) return labelRegression(row);
  return labelToleratedFailure(row);
}

const isSimilarlyBad = (other: Count, holders: Count): boolean =>
  other.bad > 0 && shareOf(other) >= minSimilarRatio * shareOf(holders);

/** Labels holders that do worse than their baseline. */
const labelRegression = (counts: Pick<Row, 'with' | 'without'>): Finding =>
  isSimilarlyBad(counts.without, counts.with) ? 'failing-anyway' : 'worse';

/** Refusals (3xx and 4xx) and latency are normal at some level, so only a comparison can show that they are bad. */
const needsBaseline = (signal: string): boolean => !isFailureSignal(signal);

/** Labels frequent failures that the halting rule tolerates, because the user should still see them. */
function labelToleratedFailure({ signal, with: holders, without: controls, before }: Row): Finding | undefined {
  const failsOften = holders.bad >= minExcessFailures && shareOf(holders) >= frequentFailureShare;
  if (needsBaseline(signal) || !failsOften) return undefined;
  const controlsFailToo = isSimilarlyBad(controls, holders);
  if (controlsFailToo) return 'failing-anyway';
  // If nothing failed before, no baseline hides the failure, and the rule will report it once it is large enough.
  const failedBefore = isSimilarlyBad(before, holders);
  if (!failedBefore) return undefined;
  // Suppose that 30% failed before, so the rule accepts 30% from the holders. If the controls have recovered meanwhile,
  // the change is what keeps the holders failing.
  const hasEnoughControlData = controls.all >= minSampleSize;
  return hasEnoughControlData ? 'worse' : 'failing-anyway';
}

/** Returns whether the signal needs a baseline but has none, as in an app that has just started. */
const lacksBaseline = ({ signal, before }: Row, app: AppProgress): boolean =>
  needsBaseline(signal) && !hasBaseline(signal, before, app);

/** The controls stand in for a missing baseline. */
const baselineOfRow = (row: Row<Work>, app: AppProgress): SignalBaseline =>
  baselineOf(row.signal, lacksBaseline(row, app) ? row.without : row.before, app);

/** Converts a row to the state with which recovery.rules.ts compares the app's work after a halt. */
export const toSignalAtFailure = (row: Row<Work>, app: AppProgress): SignalAtFailure => ({
  signal: row.signal,
  withChange: row.inFailure ?? row.with,
  isHarmed: isHarmed(row),
  baseline: baselineOfRow(row, app),
});

/** Returns whether the holders' totals show a failure that need not wait for the halting rule to confirm it. */
function isClearlyFailing(row: Row<Work>, app: AppProgress): boolean {
  const { signal, with: work } = row;
  const { isNoisy, score } = signalRules[kindOf(signal)];
  // A noisy signal often fails by chance, so it is left to the halting rule, which watches it for longer. But the rule
  // skips a signal that lacks its baseline, so that one is scored here, with the controls as its baseline.
  const canRuleJudge = !lacksBaseline(row, app);
  if (isNoisy && canRuleJudge) return false;
  if (work.all < minSampleSize) return false;
  const { shortfall } = score(work, baselineOfRow(row, app));
  // The shortfall is the number of failures beyond what the baseline allows.
  // For latency, it is the time over a budget that already has a wide margin.
  return signal === 'latency' ? shortfall > 0 : shortfall >= minExcessFailures;
}
