// Decides whether a failing app works again. Any of its instances can show that, since the failed ones may be replaced.
import { noCounters } from '../../instances/counters.rules';
import type { Counters } from '../../instances/counters.rules';
import { baselineOf } from '../../judging/baseline.rules';
import { findLosses } from '../../judging/losses.rules';
import { heardAtOf, isLive, silentAfterMs } from '../../judging/process.rules';
import { isFailureSignal } from '../../judging/signals.rules';
import { extendStreak, newStreak } from '../../judging/streak.rules';
import type { AppView } from '../../judging/trial.rules';
import { noWork, sumWork } from '../../judging/work.rules';
import { lowerBaseline } from './baseline.rules';
import {
  failureReportsOf,
  findMissing,
  hasEndedProcesses,
  holdersOf,
  isServiceFailure,
  latestLostOf,
  provesFailure,
  runningOf,
} from './failed-processes.rules';
import { priorFailureShare } from './failed-work.rules';
import { isBesideOlder, isPendingIn } from './pending.rules';
import { samplesIn } from './samples.rules';
import type { StepWork } from './samples.rules';
import { withRestartChanges } from './stage.rules';
import type { AppContext } from './stage.rules';
import { isBlamed, isOngoing, reportMs, wasFailingAt, watchMs } from './window.rules';
import type { Failure, WatchedApp } from './window.rules';

/** The good work of a failed signal, summed over the app. */
interface AppStreak {
  readonly since: number;
  readonly total: Counters;
  readonly isProven: boolean;
}

/** The streaks by signal. */
export type Streaks = ReadonlyMap<string, AppStreak>;

/** A busy app has enough events within one report, which may be a mere pause in the failure. */
const minStreakMs = 1.5 * reportMs;

export function stepStreaks(previous: Streaks, app: WatchedApp, view: AppView, work: StepWork): Streaks {
  const streaks = new Map<string, AppStreak>();
  for (const failure of app.failures.filter(isOngoing)) {
    const streak = stepStreak(previous.get(failure.signal), failure, view, work);
    if (streak) streaks.set(failure.signal, streak);
  }
  return streaks;
}

function stepStreak(
  previous: AppStreak | undefined,
  failure: Failure,
  { app, now }: AppView,
  { samples, until }: StepWork,
): AppStreak | undefined {
  const { signal, group, after } = failure;
  const ofGroup = samplesIn(samples, group);
  const counters = (ofGroup.length > 0 ? ofGroup : samples).map(({ work }) => work);
  const { all, bad, seconds } = sumWork(signal, [previous?.total ?? noCounters, ...counters]);
  // The baseline of an app that was failing before the window includes that failure, and so would excuse it.
  const isStillFailing = !isBlamed(failure) && isFailureSignal(signal) && bad > (all * priorFailureShare) / 2;
  if (all === 0 || isStillFailing) return undefined;

  const total = { seconds, counts: { [signal]: { all, bad } } };
  const harm = { signal, withChange: after, isHarmed: true, baseline: baselineOf(signal, noWork, app) };
  const streak = extendStreak(newStreak, total, { app, signals: [harm], now });
  if (streak.failedReports > 0) return undefined;
  const since = previous?.since ?? until;
  return { since, total, isProven: streak.isProven && until - since >= minStreakMs };
}

/** After losses, staying up is enough: for twice as long as the lost processes lasted. */
function findStableSince({ readChanges, now }: AppContext, view: AppView): number | undefined {
  if (findMissing(view).length > 0) return undefined;
  const lost = latestLostOf(view, findLosses(view));
  const lastLostAt = Math.max(...lost.map(heardAtOf));
  const longestLifeMs = Math.max(...lost.map((process) => heardAtOf(process) - process.roleSince));
  const requiredMs = Math.min(watchMs, Math.max(silentAfterMs, 2 * longestLifeMs));
  // A process that the failure has spared shows nothing until the config changes again.
  const changedAt = readChanges.find(({ at }) => at > lastLostAt + reportMs)?.at ?? Infinity;
  const isStable = holdersOf(view).some((holder) => {
    const upSince = holder.startedAt > lastLostAt ? holder.startedAt : changedAt;
    return isLive(holder, now) && heardAtOf(holder) - upSince >= requiredMs;
  });
  return isStable ? now - reportMs : undefined;
}

function isApplied(failure: Failure, context: AppContext): boolean {
  const { now } = context;
  const running = runningOf(context);
  // A process that has only just started may not have tried the value yet.
  const established = running.filter(({ isConnected, startedAt }) => isConnected && now - startedAt >= reportMs);
  // A restarted agent names no config until its health check times out.
  const working = isServiceFailure(failure) ? established.filter(({ hasProblem }) => !hasProblem) : established;
  const remaining = failureReportsOf(running, context).filter(
    ({ key, kind }) => key === failure.key || (isServiceFailure(failure) && kind === failure.signal),
  );
  return working.length > 0 && !provesFailure(remaining, running);
}

/** While the change stays pending in the survivors of a failed restart, the next restart would fail again. */
function hasOnlyPendingSurvivors({ afterRestart = [] }: Failure, { restarts, processes, now }: AppContext): boolean {
  const established = processes.filter(({ isConnected, startedAt }) => isConnected && now - startedAt >= reportMs);
  return restarts
    .filter(({ change }) => afterRestart.includes(change.index))
    .some(({ change }) => {
      const predating = established.filter(({ startedAt }) => startedAt < change.at);
      const hasRestarted = established.some(
        (process) => process.startedAt > change.at && !isBesideOlder(process, processes),
      );
      return !hasRestarted && predating.some((process) => isPendingIn(process, change.keys));
    });
}

function findRecoveryTime(failure: Failure, context: AppContext, view: AppView, streaks: Streaks): number | undefined {
  if (hasOnlyPendingSurvivors(failure, context)) return undefined;
  if (failure.key !== undefined) return isApplied(failure, context) ? context.now : undefined;
  if (hasEndedProcesses(failure)) return findStableSince(context, view);
  const streak = streaks.get(failure.signal);
  return streak?.isProven ? streak.since : undefined;
}

/** Returns the same app if none of its failures has ended. */
export function withRecoveries(context: AppContext, view: AppView, streaks: Streaks): WatchedApp {
  const { app, now } = context;
  const failures = app.failures.map((failure) => {
    const recoveredAt = isOngoing(failure) ? findRecoveryTime(failure, context, view, streaks) : undefined;
    if (recoveredAt === undefined) return failure;
    const recovered = { ...failure, recoveredAt };
    const changes = withRestartChanges(context.readChanges, context.restarts);
    const fix = changes.findLast(({ at, index }) => wasFailingAt(recovered, at) && !failure.suspects.includes(index));
    return { ...recovered, recoveredAfter: fix?.index };
  });
  const recovered = failures.filter((failure) => !app.failures.includes(failure));
  if (recovered.length === 0) return app;
  const goodWork = recovered.flatMap(({ signal }) => streaks.get(signal)?.total ?? []);
  const lossesClearedAt = recovered.some(hasEndedProcesses) ? now - reportMs : app.lossesClearedAt;
  return { ...lowerBaseline(app, goodWork, 1), failures, clearedAt: now, lossesClearedAt };
}
