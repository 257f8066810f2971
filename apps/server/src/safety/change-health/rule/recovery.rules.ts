// Decides whether an app that failed after a published change works again. Any of its instances can prove that, since
// the failed ones may have been replaced. The proof depends on the kind of failure (see failure-kinds.rules.ts):
// - After failed work, the signal needs a streak: enough good work without a relapse. See
//   ../../judging/streak.rules.ts.
// - After crashes or exits, a process must stay up.
// - After a value could not be applied, the processes must stop reporting that failure.
//
// window.rules.ts defines `Failure` and the terms: window, step, reporter, suspect and restart. app-context.rules.ts
// defines `AppContext`. An `AppView` is the same app in the terms of a rollout, so its holders are the app's reporters.
// Times are in milliseconds since the epoch.
import { groupBy } from '../../../common/group-by';
import { type Counters, noCounters } from '../../instances/counters.rules';
import { baselineOf } from '../../judging/baseline.rules';
import { type Sample, scoreSamples } from '../../judging/debt.rules';
import { findLosses } from '../../judging/losses.rules';
import { heardAtOf, isLive, type ObservedProcess, silentAfterMs } from '../../judging/process.rules';
import { isFailureSignal } from '../../judging/signals.rules';
import { extendStreak, newStreak, type Streak } from '../../judging/streak.rules';
import type { AppView } from '../../judging/trial.rules';
import { noWork, sumWork } from '../../judging/work.rules';
import { type AppContext, isLeaderNew, listArrivals } from './app-context.rules';
import { lowerBaseline } from './baseline.rules';
import { findEndedProcesses, findLatestLost, findMissing, holdersOf } from './ended-processes.rules';
import { priorFailureShare } from './failed-work.rules';
import { hasEndedProcesses, explainsOtherSignals, isServiceFailure } from './failure-kinds.rules';
import { failureReportsOf, provesFailure, runningOf } from './reported-failures.rules';
import { type AppProcess, hasChange, valuesOf } from './running-values.rules';
import { samplesIn, type StepWork } from './samples.rules';
import { type Failure, isBlamed, isOngoing, reportMs, wasFailingAt, type WatchedApp, watchMs } from './window.rules';

/** The good work of a failed signal, summed over the app. */
interface AppStreak {
  /** The time of its first reports, which becomes the time of the recovery. */
  readonly since: number;
  readonly total: Counters;
  readonly isProven: boolean;
}

/** The streaks by signal. */
export type Streaks = ReadonlyMap<string, AppStreak>;

/**
 * A busy app has enough events within one report, which may be a mere pause in the failure. So a streak needs three
 * reports. They span two intervals, and half an interval is allowed for jitter.
 */
const minStreakMs = 1.5 * reportMs;

/** Half of the share from which a signal counts as failing before a change. */
const maxRecoveredShare = priorFailureShare / 2;

/** Adds the work of this step to the streak of each failing signal. A signal whose work still fails has none. */
export function stepStreaks(previous: Streaks, app: WatchedApp, view: AppView, work: StepWork): Streaks {
  const streaks = new Map<string, AppStreak>();
  for (const failure of app.failures.filter(isOngoing)) {
    const streak = stepStreak(previous.get(failure.signal), failure, view, work);
    if (streak) streaks.set(failure.signal, streak);
  }
  return streaks;
}

/** Returns undefined if there is no work yet or the work still fails. The next step then begins a new streak. */
function stepStreak(
  previous: AppStreak | undefined,
  failure: Failure,
  view: AppView,
  { samples, until: newestReportAt }: StepWork,
): AppStreak | undefined {
  const { signal, group } = failure;
  const ofGroup = samplesIn(samples, group);
  // If the failed group has no reports, as when its instances were replaced, the whole app's work counts.
  const counters = (ofGroup.length > 0 ? ofGroup : samples).map(({ work }) => work);
  const { all, bad, seconds } = sumWork(signal, [previous?.total ?? noCounters, ...counters]);
  if (all === 0 || failsAsBefore(failure, bad / all) || hasFailingPart(signal, samples, view.app)) return undefined;

  const total = { seconds, counts: { [signal]: { all, bad } } };
  const { failedReports, isProven } = scoreStreak(total, failure, view);
  if (failedReports > 0) return undefined;
  const since = previous?.since ?? newestReportAt;
  return { since, total, isProven: isProven && newestReportAt - since >= minStreakMs };
}

/**
 * A failure without suspects may be older than the app's baseline. Suppose that 40% of the requests failed in the
 * baseline: a comparison with it would accept 40% as recovered. So a fixed limit applies too. It does not apply to
 * refusals and latency, which are normal at some level.
 */
const failsAsBefore = (failure: Failure, badShare: number): boolean =>
  !isBlamed(failure) && isFailureSignal(failure.signal) && badShare > maxRecoveredShare;

/** While the app runs older and newer values, the good work of one part must not hide the failures of the other. */
function hasFailingPart(signal: string, samples: readonly Sample[], app: AppView['app']): boolean {
  // `isPending` separates the two parts: see `toSamples`.
  const parts = [...groupBy(samples, ({ isPending }) => String(isPending)).values()];
  const failsMoreThanBaseline = (part: readonly Sample[]): boolean => scoreSamples(signal, part, app).shortfall > 0;
  return parts.length > 1 && parts.some(failsMoreThanBaseline);
}

/**
 * Scores all the work of a streak from its beginning. The rarer the failures were, the more good events it needs: enough
 * that several would have failed at the share in `failure.after`.
 */
function scoreStreak(total: Counters, { signal, after }: Failure, { app, now }: AppView): Streak {
  // With `noWork` as a process's own past, the baseline is that of the whole app.
  const baseline = baselineOf(signal, noWork, app);
  const failedSignal = { signal, withChange: after, isHarmed: true, baseline };
  return extendStreak(newStreak, total, { app, signals: [failedSignal], now });
}

/** A proof rests on reports, which can be one interval old. */
const latestReportedAt = (now: number): number => now - reportMs;

/**
 * A process must last twice as long as the lost ones did with their values. The minimum is the time after which a hang
 * would show, and the maximum the ten minutes for which a change is watched.
 */
function requiredUptimeMs(lost: readonly ObservedProcess[]): number {
  // `roleSince` is when a process started or got the change, whichever is later.
  const longestLifeMs = Math.max(0, ...lost.map((process) => heardAtOf(process) - process.roleSince));
  return Math.min(watchMs, Math.max(silentAfterMs, 2 * longestLifeMs));
}

/** Returns the time of the recovery from crashes or exits, or undefined if no process has stayed up for long enough. */
function findRecoveryFromCrashes({ readChanges, now }: AppContext, view: AppView): number | undefined {
  // A process that has just stopped reporting may be the next crash.
  if (findMissing(view).length > 0) return undefined;
  const lost = findLatestLost(view, findLosses(view));
  // After clean exits, or once the nodes have forgotten the losses, this is -Infinity, and any live process can count.
  const lastLostAt = Math.max(...lost.map(heardAtOf));
  const requiredMs = requiredUptimeMs(lost);
  // A process that survived the crashes may never have been affected, so its uptime counts only from the next change. A
  // lost process can have run for one interval after its last report, so a change in that time may be the cause.
  const nextChange = readChanges.find(({ at }) => at > lastLostAt + reportMs);
  const isStable = holdersOf(view).some((holder) => {
    const upSince = holder.startedAt > lastLostAt ? holder.startedAt : nextChange?.at;
    return upSince !== undefined && isLive(holder, now) && heardAtOf(holder) - upSince >= requiredMs;
  });
  return isStable ? latestReportedAt(now) : undefined;
}

/**
 * Returns the connected processes that have run for one report interval. A newer one may not have tried its values yet.
 */
const selectEstablished = (processes: readonly AppProcess[], now: number): readonly AppProcess[] =>
  processes.filter(({ isConnected, startedAt }) => isConnected && now - startedAt >= reportMs);

/** Returns whether a config that processes could not apply no longer fails. */
function isApplied(failure: Failure, context: AppContext): boolean {
  const running = runningOf(context);
  const established = selectEstablished(running, context.now);
  // A service failure is a crash or a failed reload that an agent reports. After the agent restarts, it names the
  // failed config only once its health check times out. Until then, only `hasProblem` shows that its service is not
  // healthy.
  const working = isServiceFailure(failure) ? established.filter(({ hasProblem }) => !hasProblem) : established;
  // An agent cannot tell which config broke its service, so the same kind of failure counts for any config.
  const remaining = failureReportsOf(running, context).filter(
    ({ key, kind }) => key === failure.key || (isServiceFailure(failure) && kind === failure.signal),
  );
  return working.length > 0 && !provesFailure(remaining, running);
}

/**
 * Returns whether a suspect that needs a restart has yet to run in any process. The processes with the old value work
 * well, but that is no recovery, because their next restart would fail too.
 */
function awaitsSuccessfulRestart(failure: Failure, { untested, processes, now }: AppContext): boolean {
  const { afterRestart: restartSuspectIndexes = [] } = failure;
  const restartSuspects = untested.filter(({ index }) => restartSuspectIndexes.includes(index));
  const runningValues = selectEstablished(processes, now).map((process) => valuesOf(process, now));
  return restartSuspects.some((change) => !runningValues.some((values) => hasChange(values, change)));
}

/**
 * A failed start can come with a crash loop, which is announced as a part of it. The recovery must then cover those
 * crashes too, or they would be announced as a new failure right afterwards.
 */
function includesCrashes(failure: Failure, context: AppContext, view: AppView): boolean {
  if (hasEndedProcesses(failure)) return true;
  return isServiceFailure(failure) && findEndedProcesses(context, view).some(({ isConclusive }) => isConclusive);
}

function findRecoveryTime(failure: Failure, context: AppContext, view: AppView, streaks: Streaks): number | undefined {
  if (awaitsSuccessfulRestart(failure, context)) return undefined;
  // A new leader does not yet know which instances fail or are down.
  if (isLeaderNew(context)) return undefined;
  // Only a failure to apply a config has a `key`.
  const concernsConfig = failure.key !== undefined;
  if (concernsConfig && !isApplied(failure, context)) return undefined;
  if (includesCrashes(failure, context, view)) return findRecoveryFromCrashes(context, view);
  if (concernsConfig) return context.now;
  const streak = streaks.get(failure.signal);
  return streak?.isProven ? streak.since : undefined;
}

function endFailure(failure: Failure, recoveredAt: number, context: AppContext): Failure {
  const recovered = { ...failure, recoveringSince: undefined, recoveredAt };
  // This change may be the fix.
  const lastChangeDuringFailure = listArrivals(context).findLast(
    ({ at, index }) => wasFailingAt(recovered, at) && !failure.suspects.includes(index),
  );
  return { ...recovered, recoveredAfter: lastChangeDuringFailure?.index };
}

/** Returns the app with the recoveries that are now proven. It is the same object if there are none. */
export function withRecoveries(context: AppContext, view: AppView, streaks: Streaks): WatchedApp {
  const { app, now } = context;
  const failures = app.failures.map((failure) => {
    const recoveredAt = isOngoing(failure) ? findRecoveryTime(failure, context, view, streaks) : undefined;
    return recoveredAt === undefined ? failure : endFailure(failure, recoveredAt, context);
  });
  const justEnded = failures.filter((failure) => !app.failures.includes(failure));
  if (justEnded.length === 0) return app;
  const goodWork = justEnded.flatMap(({ signal }) => streaks.get(signal)?.total ?? []);
  // Crashes during an outage count as a part of it, and must not be announced after it. Later ones are a new failure.
  const mayIncludeCrashes = justEnded.some((failure) => explainsOtherSignals(failure) || isServiceFailure(failure));
  const lossesClearedAt = mayIncludeCrashes ? latestReportedAt(now) : app.lossesClearedAt;
  // The baseline may include the failure, so the good work lowers it. A proven streak has enough events for that, and
  // needs no further minimum.
  const minCount = 1;
  return { ...lowerBaseline(app, goodWork, minCount), failures, clearedAt: now, lossesClearedAt };
}
