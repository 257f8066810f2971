// Finds out what a rollout could and could not measure in an app. A finished rollout shows the gaps to users as
// caveats.
//
// A signal is one measure of the holders' work, such as responses, stalls (the seconds in which a process was blocked)
// or outcomes (the results of jobs). See ../../judging/signals.rules.ts. A scorecard has the running statistics of one
// signal, for the whole app or for a group of its instances, such as a zone. The baseline is that signal's level before
// the change.
// A `RolloutAppView` has the stored progress of one app (`app`, see progress.rules.ts), and its processes.
import { listNames } from '../../../common/problems/list-names';
import { hasBaseline, minSampleSize, wasFailingBefore } from '../../judging/baseline.rules';
import { wholeApp } from '../../judging/groups.rules';
import { isJvm, type ObservedProcess, reportOf } from '../../judging/process.rules';
import type { Scorecard } from '../../judging/scorecard.rules';
import { isResponsesOrOutcomes } from '../../judging/signals.rules';
import type { AppBaseline } from '../../judging/trial.rules';
import { countSuccesses, hasWorkSignal } from '../../judging/work.rules';
import type { RolloutAppView } from './evidence.rules';
import type { StageScorecard } from './ledger.rules';
import type { AppProgress, ExpectedSignal, Progress } from './progress.rules';

/** Too little data is a caveat only for these two, because many healthy services have none for the other signals. */
const expectedSignals: readonly ExpectedSignal[] = ['responses', 'stalls'];
/** The data that counts as enough: responses, and seconds that were watched for stalls. */
export const minCounts: Readonly<Record<ExpectedSignal, number>> = { responses: 200, stalls: 60 };
/** The successful requests or jobs that the holders need before the app counts as having worked with a change. */
export const minWorkCount = 20;

export const waysToCount =
  '`cg agent --count-requests` (Node and Python), `cg agent --metrics URL`, or an SDK in the service';

export const describeUnusableMetrics = (apps: readonly string[]): string =>
  `The --metrics page of ${listNames(apps)} has no request metric that the agent can use, so it counts no failed requests. ` +
  "Check the URL and the agent's log, or name a counter with --outcome.";

/**
 * Returns the updated fields of the app's progress. A signal is measured once the holders have reached its `minCounts`
 * with the change. It then stays measured.
 */
export function findMeasured(
  { app, processes }: RolloutAppView,
  scorecards: readonly StageScorecard[],
): Pick<AppProgress, 'measured' | 'sendsCounts' | 'hasUnusableMetrics' | 'hasWorked' | 'work' | 'isJvm'> {
  const holders = processes.filter((process) => reportOf(process)?.role === 'holder');
  const counts = Object.fromEntries(
    scorecards.flatMap(({ signal, withChange }) => (withChange ? [[signal, withChange] as const] : [])),
  );
  const isMeasured = (signal: ExpectedSignal): boolean =>
    app.measured?.includes(signal) || (counts[signal]?.all ?? 0) >= minCounts[signal];
  const isReporting = holders.length > 0;
  // An agent without --count-requests or --metrics reports without counters.
  const sendsCounts = holders.some((holder) => reportOf(holder)?.counters !== undefined);
  // The flags of an app are stored as JSON, so a false one is omitted.
  const hasUnusableMetrics = holders.some((holder) => holder.hasUnusableMetrics) || undefined;
  return {
    measured: expectedSignals.filter(isMeasured),
    // The stored results stay while no holder reports.
    sendsCounts: isReporting ? sendsCounts : app.sendsCounts,
    hasUnusableMetrics: isReporting ? hasUnusableMetrics : app.hasUnusableMetrics,
    hasWorked: app.hasWorked === true || countSuccesses([{ seconds: 0, counts }]) >= minWorkCount,
    work: app.work === 'if-counted' && processes.some(countsWork) ? 'required' : app.work,
    isJvm: app.isJvm ?? (processes.some(isJvm) || undefined),
  };
}

function countsWork(process: ObservedProcess): boolean {
  const { before, since } = reportOf(process)?.counters ?? {};
  return hasWorkSignal([before, since]);
}

/**
 * Finds three conditions that can hide a bad change: stopped traffic, a missing baseline, and failures that predate it.
 */
export function findBlindSpots(
  { rollout, app }: Pick<RolloutAppView, 'rollout' | 'app'>,
  scorecards: readonly Scorecard[],
): Pick<AppProgress, 'hasStoppedWorking' | 'wasFailingBefore' | 'lacksBaseline'> {
  // If no holder has read a changed config, the app gets a caveat for that instead.
  if (!app.isRead) return {};
  const appWide = scorecards.filter(({ group }) => group === wholeApp);
  // The flags are stored as JSON for each app, so false ones are omitted.
  return {
    hasStoppedWorking: appWide.some((scorecard) => hasLostTraffic(scorecard, app, rollout)) || undefined,
    lacksBaseline: appWide.some((scorecard) => lacksBaseline(scorecard, app)) || undefined,
    wasFailingBefore: appWide.some(({ signal, before }) => wasFailingBefore(signal, before, app)) || undefined,
  };
}

/** Returns whether the holders have had no requests or jobs for half a stage, although the baseline predicts some. */
function hasLostTraffic({ signal, idleSeconds }: Scorecard, app: AppProgress, { stageMs }: Progress): boolean {
  const baselineEventsPerInstanceSecond = app.earlierRates?.[signal] ?? 0;
  // A caveat describes the last stage. By then every instance is a holder, so `app.size` is the number of holders.
  const expectedCount = idleSeconds * baselineEventsPerInstanceSecond * (app.size ?? 1);
  // A pause is normal in a quiet app, so it must be long, and the baseline must predict enough events for it.
  const isIdleForLong = idleSeconds * 1_000 >= stageMs / 2;
  return isResponsesOrOutcomes(signal) && isIdleForLong && expectedCount >= minSampleSize;
}

/**
 * Returns whether the holders had requests, but too few earlier ones to compare with. Only refusals (3xx and 4xx) and
 * latency need a baseline. Both are measured on responses, so checking refusals covers both. The baseline comes from
 * the holders' own earlier counts (`before`), or from the whole app's at the start of the rollout.
 */
function lacksBaseline({ signal, before, holders }: Scorecard, appBaseline: AppBaseline): boolean {
  const hasTraffic = holders.total.all >= minSampleSize;
  return signal === 'refusals' && hasTraffic && !hasBaseline(signal, before, appBaseline);
}
