// Determines an app's baseline: how it behaved before a window, which its later work is compared with. An outage in
// that time must not become its normal level. ./window.rules.ts has the stored fields, and more on these terms:
// - A window is the time in which a project's apps are watched after published changes. A roll-over replaces a window
//   that is still open after 30 minutes with a new one.
// - A failure is proven harm to an app, and its suspects are the changes that may have caused it. A suspicion
//   (`suspectedSince`) is not proven yet. `clearedAt` is the time of the app's last recovery.
// - A restart is a start by which an app first uses a change of a config that it reads only at startup.
//
// For each signal, an app's `before` has the counts that users see in messages, `earlierShares` the share of failed
// events, and `earlierRates` the good events per second. A signal with too few events has no rate.
// Times are epoch milliseconds on the leader's clock.
import type { Counters } from '../../instances/counters.rules';
import { baselineOf, maxOwnShare, minSampleSize } from '../../judging/baseline.rules';
import { summarizeEarlierEnds } from '../../judging/earlier-ends.rules';
import { splitByEnd } from '../../judging/pools.rules';
import { silentAfterMs, youthMs } from '../../judging/process.rules';
import { isFailureSignal } from '../../judging/signals.rules';
import { signalsIn, sumWork } from '../../judging/work.rules';
import type { AppContext } from './app-context.rules';
import { hasLeftCleanly } from './app-view.rules';
import { clockToleranceMs, type WatchedProcess } from './evidence.rules';
import { isInRollout } from './rollout-holders.rules';
import { mayBeCold } from './running-values.rules';
import { counterPeriods, type Failure, type HealthWindow, isOngoing, type WatchedApp } from './window.rules';

/** A baseline's share of failures may exceed a share that the app has shown since by at most this much. */
const maxExcessShare = 0.1;

/** The crashes that halted a rollout must not make crashes look normal. */
const countsForBaseline = (process: WatchedProcess): boolean =>
  process.isConnected || !isInRollout(process, process.lastSeenAt);

/** Returns the process as it was at an earlier time. One that has ended since then was still running. */
function rewindTo(at: number, process: WatchedProcess): WatchedProcess {
  const wasRunning = process.lastSeenAt + clockToleranceMs >= at;
  if (wasRunning) return { ...process, lastSeenAt: at, isConnected: true, hasLeft: false };
  return { ...process, hasLeft: hasLeftCleanly(process) };
}

/**
 * Creates an app's entry in a window. It notes whether the app's processes kept ending before the window, as those of a
 * cron job or a crash loop do (`isShortLived`), and how often they crashed (`earlierLossRate`).
 */
export function openApp(app: string, processes: readonly WatchedProcess[], { startedAt }: HealthWindow): WatchedApp {
  const earlier = processes.filter((process) => process.startedAt < startedAt);
  const { running, ended } = splitByEnd(
    earlier.filter(countsForBaseline).map((process) => rewindTo(startedAt, process)),
  );
  // Only short lives indicate a cron job or a crash loop. A deployment ends old processes too.
  const endedYoung = ended.filter((process) => process.lastSeenAt - process.startedAt < youthMs);
  const { earlierLossRate, isShortLived } = summarizeEarlierEnds(endedYoung, running, startedAt);
  // A supervisor such as gunicorn may have been replacing all its workers at that time, which does not make the app
  // short-lived.
  const isBetweenWorkers =
    running.length === 0 && earlier.some(({ pool, lastSeenAt }) => pool && startedAt - lastSeenAt <= silentAfterMs);
  return { app, earlierLossRate, isShortLived: isShortLived && !isBetweenWorkers, work: [], failures: [] };
}

/** Webhooks announce only failures with suspects. A carried-over failure loses them, so it is not announced again. */
const withoutSuspects = (failure: Failure): Failure => ({
  ...failure,
  suspects: [],
  lessLikely: undefined,
  afterRestart: undefined,
});

/**
 * Returns the apps that keep their baseline in the next window, which begins at `startedAt`, because a new baseline
 * would include a failure: one that is ongoing or suspected, or that ended in the ten minutes (`beforeMs`) that a
 * baseline covers.
 */
export function carryOverBaselines(previous: HealthWindow, startedAt: number): readonly WatchedApp[] {
  // Only a roll-over keeps failures and suspicions. After a closed window, the app went unobserved.
  const isRollOver = previous.closedAt === null;
  return previous.apps.flatMap((app) => {
    const failures = isRollOver ? app.failures.filter(isOngoing).map(withoutSuspects) : [];
    const suspectedSince = isRollOver ? app.suspectedSince : undefined;
    const hasJustRecovered = app.clearedAt !== undefined && startedAt - app.clearedAt < counterPeriods.beforeMs;
    const keepsBaseline = hasJustRecovered || failures.length > 0 || suspectedSince !== undefined;
    return keepsBaseline ? [{ ...app, work: [], failures, suspectedSince }] : [];
  });
}

/**
 * Returns a process's counts from before the window. A process that has waited for a restart may have a `baseline`: the
 * counts that it sent in that time. Those take precedence. A process that ended before the change waited for other
 * values, and may have failed because it lacked them.
 */
function earlierCountsOf(process: WatchedProcess, { window, restarts }: AppContext): Counters | undefined {
  const { report, baseline, startedAt, lastSeenAt } = process;
  const hasWaited = restarts.some(({ at, change }) => startedAt < at && change.at <= lastSeenAt + clockToleranceMs);
  if (baseline && hasWaited) return baseline;
  return report?.window === window.id ? report.counters?.before : undefined;
}

/** A baseline that would excuse an outage lasts only until the app's `latest` work is better. */
export const withBaseline = (context: AppContext, latest: Counters): WatchedApp =>
  lowerBaseline(takeMissingBaselines(context), [latest], minSampleSize, maxOwnShare);

/** Takes each signal's baseline once, from the first reports that have one. */
function takeMissingBaselines(context: AppContext): WatchedApp {
  const { app, window, processes } = context;
  const earlier = listEarlierCounts(processes, context);
  const missing = findSignalsWithoutBaseline(earlier, context);
  if (missing.length === 0) return app;

  // The counts of a process that waits for a restart can be as new as the last change.
  const countedUntil = Math.max(window.startedAt, window.lastChange.at);
  const justBefore = { from: window.startedAt - counterPeriods.recentMs, to: countedUntil };
  const warmProcesses = processes.filter((process) => !mayBeCold(process, justBefore));
  const warm = listEarlierCounts(warmProcesses, context);
  const measured = missing.reduce((known, signal) => withSignalBaseline(known, signal, earlier, warm), app);
  // `recent` covers the 20 s before the newest change, and so shows whether an outage in the baseline had ended by
  // then.
  const reported = processes.flatMap(({ report }) => (report?.window === window.id ? (report.counters ?? []) : []));
  const recent = reported.map((counters) => counters.recent);
  return lowerBaseline(measured, recent, minSampleSize);
}

const listEarlierCounts = (processes: readonly WatchedProcess[], context: AppContext): readonly Counters[] =>
  processes.flatMap((process) => earlierCountsOf(process, context) ?? []).filter(({ seconds }) => seconds > 0);

function findSignalsWithoutBaseline(earlier: readonly Counters[], { app, restarts }: AppContext): readonly string[] {
  // An app that had just started at the change may have enough events by its restart. So a restart takes the baseline
  // again for the signals that have no rate yet.
  const knownBySignal = restarts.length > 0 ? app.earlierRates : app.before;
  const known = Object.keys(knownBySignal ?? {});
  return signalsIn(earlier, known).filter((signal) => !known.includes(signal));
}

/** Sets one signal's baseline. `earlier` has the counts of all processes, and `warm` omits those that may be cold. */
function withSignalBaseline(
  app: WatchedApp,
  signal: string,
  earlier: readonly Counters[],
  warm: readonly Counters[],
): WatchedApp {
  const work = sumWork(signal, earlier);
  // The last argument is the app's existing baseline, which is empty because it is being taken here.
  const { badPerEvent, goodRate } = baselineOf(signal, work, {});
  // Cold starts can be all the work so far, and must not excuse an outage.
  const maxShare = Math.max(maxOwnShare, baselineOf(signal, sumWork(signal, warm), {}).badPerEvent);
  const share = isFailureSignal(signal) ? Math.min(badPerEvent, maxShare) : badPerEvent;
  return {
    ...app,
    before: { ...app.before, [signal]: { all: work.all, bad: work.bad } },
    earlierShares: { ...app.earlierShares, [signal]: share },
    earlierRates: { ...app.earlierRates, ...(goodRate !== undefined && { [signal]: goodRate }) },
  };
}

/**
 * Removes an outage that has ended from the baseline, by capping each share of failures near its share in the `newer`
 * counts. A signal needs `minCount` newer events for that, and a share above `minShare`. Messages then show the newer
 * counts, as the verdict uses them.
 */
export function lowerBaseline(app: WatchedApp, newer: readonly Counters[], minCount: number, minShare = 0): WatchedApp {
  const before = { ...app.before };
  const earlierShares = { ...app.earlierShares };
  for (const [signal, share = 0] of Object.entries(earlierShares)) {
    // Refusals (3xx and 4xx) and latency are normal at some level, so a high baseline of theirs need not be an outage.
    if (!isFailureSignal(signal) || share <= minShare) continue;
    const { all, bad } = sumWork(signal, newer);
    if (all < minCount) continue;
    const maxShare = bad / all + maxExcessShare;
    if (share <= maxShare) continue;
    earlierShares[signal] = maxShare;
    before[signal] = { all, bad };
  }
  // `before` stays undefined in an app that has no baseline yet.
  return { ...app, before: app.before && before, earlierShares: app.earlierShares && earlierShares };
}
