// Converts an app's processes to an `AppView`, the input of the shared rules (see ../../judging/trial.rules.ts). Those
// rules judge a trial: a period in which holders, which have a change, are compared with controls, which do not. After
// a publication there are no controls, and every reporter is a holder. window.rules.ts defines the other terms.
//
// The input is an `AppContext` (app-context.rules.ts) with `WatchedProcess`es (evidence.rules.ts). A process is placed
// when a node makes it a reporter, so `placedAt` is null for all others. Times are on the leader's clock.
import { loadAt } from '../../judging/agents.rules';
import { restartedGroup } from '../../judging/groups.rules';
import { earlyLossMs, replacementMs } from '../../judging/losses.rules';
import { joinWorkers } from '../../judging/pools.rules';
import type { ObservedProcess } from '../../judging/process.rules';
import type { AppView, Trial } from '../../judging/trial.rules';
import type { AppContext } from './app-context.rules';
import { clockToleranceMs, followsAny, type WatchedProcess } from './evidence.rules';
import type { PoolStarts } from './pool-starts.rules';
import { isInRollout } from './rollout-holders.rules';
import { type AppProcess, hasChange, valuesOf } from './running-values.rules';
import { type HealthWindow, type NotedChange, reportMs, watchMs } from './window.rules';

/** A service that its agent stops may send no goodbye. An agent sends one even if its service has crashed. */
export const hasLeftCleanly = ({ hasLeft, wasStopped, loads, failures }: WatchedProcess): boolean =>
  Boolean(wasStopped && loads) || (hasLeft && !failures.some(({ kind }) => kind === 'crash'));

/** Returns the last sign of life. A reporter must send reports, whereas other processes need only be connected. */
function heardAtOf({ report, placedAt, lastSeenAt }: WatchedProcess, window: HealthWindow): number {
  if (placedAt === null) return lastSeenAt;
  // Its silence counts from its last report, but not from before it was asked to report for this window.
  const askedAt = Math.max(placedAt, window.startedAt);
  return Math.min(lastSeenAt, Math.max(askedAt, report?.at ?? askedAt));
}

/**
 * Returns the latest time at which a process can still have worked. A hung process stays connected, so that is at most
 * the time at which its next report was due.
 */
export const workedUntil = (process: WatchedProcess, window: HealthWindow): number =>
  Math.min(process.lastSeenAt, heardAtOf(process, window) + reportMs) + clockToleranceMs;

/** Nodes choose their reporters within this time of the opening of a window, or of the start of a process. */
const placementMs = 2_000;

/** Returns the last change up to `until` that the process may have read. */
function findLastChange(
  process: WatchedProcess,
  { changes, readChanges }: AppContext,
  until: number,
): NotedChange | undefined {
  const { report } = process;
  const lastFollowed = changes.findLast(({ at, keys }) => at <= until && followsAny(process, keys));
  // `report.change` is the log index of the newest change that the report covers. Until a report covers a change, the
  // process may have read any config that it follows. After that, only the configs that the app is known to use count.
  const isUnreported = lastFollowed !== undefined && (!report || lastFollowed.index > report.change);
  return isUnreported ? lastFollowed : readChanges.findLast(({ at }) => at <= until);
}

/** The processes that have restarted with a change form a group, so that the others do not dilute their losses. */
function groupOf(process: AppProcess, { restarts }: AppContext): string {
  const values = valuesOf(process, process.lastSeenAt);
  const hasRestarted = restarts.some(({ change }) => process.startedAt > change.at && hasChange(values, change));
  return hasRestarted ? restartedGroup : process.group;
}

function toObserved(process: AppProcess, context: AppContext): ObservedProcess {
  const { window } = context;
  const { app, instance, client, pool, startedAt, lastSeenAt, isConnected, wasStopped, placedAt } = process;
  const until = workedUntil(process, window);
  // The shared rules take `roleSince` as the time at which it got the change, and blame a crash that follows soon.
  const changedAt = findLastChange(process, context, until)?.at ?? window.startedAt;
  const roleSince = Math.max(startedAt, changedAt, loadAt(process, until)?.at ?? startedAt);

  // A change can crash a process before it is asked to report.
  const hasEndedBeforePlacement = !isConnected && lastSeenAt < Math.max(window.openedAt, startedAt) + placementMs;
  // A failure with a rollout's candidate is no evidence against a published change.
  const isJudged = (placedAt !== null || hasEndedBeforePlacement) && !isInRollout(process, until);
  const role = isJudged ? 'holder' : 'none';
  const at = heardAtOf(process, window);
  return {
    app,
    instance,
    client,
    group: groupOf(process, context),
    pool,
    startedAt,
    lastSeenAt,
    isConnected,
    hasLeft: hasLeftCleanly(process),
    wasStopped: hasLeftCleanly(process) ? wasStopped : undefined,
    role,
    roleSince,
    triesOtherChange: false,
    // The shared rules need only the time of a report. Other files of this folder judge rejections and reads.
    report: { role, status: 'healthy', isUsed: true, reason: null, at, healthySince: roleSince },
  };
}

/**
 * Gives each worker the start time of its pool, unless it started after a crash in that pool. Recycled workers are
 * always young, so killing a pool would otherwise look like a crash loop.
 */
function withPoolAges(processes: readonly ObservedProcess[], starts: PoolStarts): readonly ObservedProcess[] {
  const crashed = processes.filter(({ isConnected, hasLeft }) => !isConnected && !hasLeft);
  return processes.map((process) => {
    const { pool, startedAt } = process;
    if (!pool || crashed.some((other) => other.pool === pool && other.lastSeenAt <= startedAt)) return process;
    return { ...process, startedAt: starts.get(pool) ?? startedAt };
  });
}

/**
 * Leaves out the pending processes that seem to have been stopped in order to restart. Without an agent, many send no
 * goodbye then, and so look like crashes. That is no evidence against a change that they never read.
 */
function withoutStoppedForRestart({ processes, changes, window, now }: AppContext): readonly AppProcess[] {
  const lastStartAt = Math.max(...processes.map(({ startedAt }) => startedAt));
  const mayHaveCrashed = (process: AppProcess): boolean => {
    // Any later process of the app that started in the window counts, because a replacement can have another name.
    const hasSuccessor = lastStartAt > Math.max(process.startedAt, window.startedAt);
    const isOverdue = !hasSuccessor && now - process.lastSeenAt >= replacementMs;
    return isOverdue || hasEndedAfterLiveChange(process, changes);
  };
  const hasEndedPending = ({ isConnected, unreadKeys = [] }: AppProcess) => !isConnected && unreadKeys.length > 0;
  return processes.filter((process) => !hasEndedPending(process) || mayHaveCrashed(process));
}

/**
 * Returns whether the process ended within `earlyLossMs` after the change of a config that it follows, and that was not
 * pending. The end may seem to precede the change, because different nodes can have timed the two.
 */
function hasEndedAfterLiveChange(process: AppProcess, changes: readonly NotedChange[]): boolean {
  const { lastSeenAt, unreadKeys = [] } = process;
  return changes
    .filter(({ at }) => lastSeenAt - earlyLossMs < at && at <= lastSeenAt + clockToleranceMs)
    .some(({ keys }) => keys.some((key) => followsAny(process, [key]) && !unreadKeys.includes(key)));
}

/** Returns the changes that some process of the app follows. This only saves time in a busy project. */
function followedChangesOf({ changes, processes }: AppContext): readonly NotedChange[] {
  // A process whose `keys` are null follows every config.
  if (processes.some(({ keys }) => keys === null)) return changes;
  const followed = new Set(processes.flatMap(({ keys }) => keys ?? []));
  return changes.filter(({ keys }) => keys.some((key) => followed.has(key)));
}

/**
 * The trial begins again after a recovery from crashes (`lossesClearedAt`), so that those crashes do not count towards
 * the next failure.
 */
export function toAppView(context: AppContext, poolStarts: PoolStarts): AppView {
  const { window, app, now } = context;
  const startedAt = Math.max(window.startedAt, app.lossesClearedAt ?? -Infinity);
  const trial: Trial = { startedAt, stageMs: watchMs, ignore: [], isPublished: true };
  const followed = { ...context, changes: followedChangesOf(context) };
  const processes = withoutStoppedForRestart(context)
    .filter((process) => workedUntil(process, window) >= startedAt)
    .map((process) => toObserved(process, followed));
  // `joinWorkers` presents a worker and its replacements as one process.
  return { trial, app, processes: withPoolAges(joinWorkers(processes), poolStarts), now };
}
