// Describes how an app behaved before a window. An outage in that time must not become its normal level.
import type { Counters } from '../../instances/counters.rules';
import { baselineOf, minSampleSize } from '../../judging/baseline.rules';
import { summarizeEarlierEnds } from '../../judging/earlier-ends.rules';
import { splitByEnd } from '../../judging/pools.rules';
import { youthMs } from '../../judging/process.rules';
import { isFailureSignal } from '../../judging/signals.rules';
import { signalsIn, sumWork } from '../../judging/work.rules';
import { clockToleranceMs, followedUntil } from './evidence.rules';
import type { WatchedProcess } from './evidence.rules';
import { hasLeftCleanly, isInRollout } from './stage.rules';
import type { AppContext } from './stage.rules';
import { counterPeriods, isOngoing } from './window.rules';
import type { Failure, HealthWindow, WatchedApp } from './window.rules';

/** A baseline's failure share is at most this far above a share that the app has shown since. */
const maxStaleShare = 0.1;

/** The crashes that halted a rollout must not make crashes look normal. */
const isUsual = (process: WatchedProcess): boolean => process.isConnected || !isInRollout(process, process.lastSeenAt);

/** A process that has ended since then was still running. */
function rewindTo(at: number, process: WatchedProcess): WatchedProcess {
  const wasRunning = process.lastSeenAt + clockToleranceMs >= at;
  if (wasRunning) return { ...process, lastSeenAt: at, isConnected: true, hasLeft: false };
  return { ...process, hasLeft: hasLeftCleanly(process) };
}

/** Notes whether the app's processes kept ending before the window, as those of a cron job or a crash loop do. */
export function openApp(app: string, processes: readonly WatchedProcess[], { startedAt }: HealthWindow): WatchedApp {
  const earlier = processes.filter((process) => process.startedAt < startedAt);
  const { running, ended } = splitByEnd(earlier.filter(isUsual).map((process) => rewindTo(startedAt, process)));
  const endedYoung = ended.filter((process) => process.lastSeenAt - process.startedAt < youthMs);
  const { earlierLossRate, isShortLived } = summarizeEarlierEnds(endedYoung, running, startedAt);
  const isBetweenWorkers = running.length === 0 && earlier.some((process) => followedUntil(process) >= startedAt);
  return { app, earlierLossRate, isShortLived: isShortLived && !isBetweenWorkers, work: [], failures: [] };
}

/** A failure is announced in one window only. */
const withoutSuspects = (failure: Failure): Failure => ({
  ...failure,
  suspects: [],
  lessLikely: undefined,
  afterRestart: undefined,
});

/** Returns the apps that keep their baseline in the next window, because a new one would include a failure. */
export function carryOver(previous: HealthWindow, startedAt: number): readonly WatchedApp[] {
  const isRollOver = previous.closedAt === null;
  return previous.apps.flatMap((app) => {
    const failures = isRollOver ? app.failures.filter(isOngoing).map(withoutSuspects) : [];
    const suspectedSince = isRollOver ? app.suspectedSince : undefined;
    const hasJustRecovered = startedAt - (app.clearedAt ?? -Infinity) < counterPeriods.beforeMs;
    const isAffected = hasJustRecovered || failures.length > 0 || suspectedSince !== undefined;
    return isAffected ? { ...app, work: [], failures, suspectedSince } : [];
  });
}

/** The processes that a restart has replaced left their counts with their last applied report. */
function earlierCountsOf(
  { report, baseline, startedAt }: WatchedProcess,
  { window, restarts }: AppContext,
): readonly Counters[] {
  if (baseline && restarts.some(({ at }) => startedAt < at)) return [baseline];
  return report?.window === window.id && report.counters ? [report.counters.before] : [];
}

/** Takes each signal's baseline once, from the first reports that have one. */
export function withBaseline(context: AppContext): WatchedApp {
  const { app, window, processes, restarts } = context;
  const reported = processes.flatMap(({ report }) => (report?.window === window.id ? (report.counters ?? []) : []));
  const earlier = processes
    .flatMap((process) => earlierCountsOf(process, context))
    .filter(({ seconds }) => seconds > 0);
  // An app that had just started at the change may have a usable baseline by the time of its restart.
  const known = Object.keys((restarts.length > 0 ? app.earlierRates : app.before) ?? {});
  const missing = signalsIn(earlier, known).filter((signal) => !known.includes(signal));
  if (missing.length === 0) return app;

  const before = { ...app.before };
  const earlierShares = { ...app.earlierShares };
  const earlierRates = { ...app.earlierRates };
  for (const signal of missing) {
    const work = sumWork(signal, earlier);
    const { badPerEvent, goodRate } = baselineOf(signal, work, {});
    before[signal] = { all: work.all, bad: work.bad };
    earlierShares[signal] = badPerEvent;
    if (goodRate !== undefined) earlierRates[signal] = goodRate;
  }
  const recent = reported.map((counters) => counters.recent);
  return lowerBaseline({ ...app, before, earlierShares, earlierRates }, recent, minSampleSize);
}

/** Removes an outage that has ended from the baseline. Messages then show the newer counts, as the verdict uses them. */
export function lowerBaseline(app: WatchedApp, newer: readonly Counters[], minCount: number): WatchedApp {
  const before = { ...app.before };
  const earlierShares = { ...app.earlierShares };
  for (const [signal, share = 0] of Object.entries(earlierShares)) {
    const { all, bad } = sumWork(signal, newer);
    const newerShare = bad / all + maxStaleShare;
    if (!isFailureSignal(signal) || all < minCount || newerShare >= share) continue;
    earlierShares[signal] = newerShare;
    before[signal] = { all, bad };
  }
  return { ...app, before: app.before && before, earlierShares };
}
