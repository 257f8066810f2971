// Converts an app's processes to an `AppView`, the input of the shared rules (see ../../judging/trial.rules.ts). Those
// rules judge a trial: a period in which holders, which have a change, are compared with controls, which do not. After
// a publication there are no controls, and every reporter is a holder. window.rules.ts defines the other terms.
//
// The input is an `AppContext` (app-context.rules.ts) with `WatchedProcess`es (evidence.rules.ts). A process is placed
// when a node makes it a reporter, so `placedAt` is null for all others. A config is pending in a process that has
// to restart to use it (`unreadKeys`). A goodbye is the report that a client sends when it exits (`hasLeft`).
// Times are on the leader's clock.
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

/** Returns whether the process has ended without a crash. */
export function hasLeftCleanly({ hasLeft, wasStopped, loads, failures }: WatchedProcess): boolean {
  // Only a process with an agent has `loads`. If that agent has stopped the service, the service may send no goodbye.
  const wasStoppedByAgent = Boolean(wasStopped && loads);
  // An agent sends a goodbye even if its service has crashed.
  const hasReportedCrash = failures.some(({ kind }) => kind === 'crash');
  return wasStoppedByAgent || (hasLeft && !hasReportedCrash);
}

/** A reporter is alive only while it sends reports. Other processes need only be connected (`lastSeenAt`). */
function lastSignOfLifeAt({ report, placedAt, lastSeenAt }: WatchedProcess, window: HealthWindow): number {
  if (placedAt === null) return lastSeenAt;
  // Its silence counts from its last report, but not from before it was asked to report for this window.
  const askedAt = Math.max(placedAt, window.startedAt);
  const silentSince = report ? Math.max(askedAt, report.at) : askedAt;
  return Math.min(lastSeenAt, silentSince);
}

/**
 * Returns the latest time at which a process can still have worked. Suppose that it reports at 0:10, hangs, and stays
 * connected until 0:40. It has then worked at most until its next report was due, one `reportMs` after 0:10.
 */
export function workedUntil(process: WatchedProcess, window: HealthWindow): number {
  const nextReportDueAt = lastSignOfLifeAt(process, window) + reportMs;
  return Math.min(process.lastSeenAt, nextReportDueAt) + clockToleranceMs;
}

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

/** Returns when the process last got new values: at its start, with a change, or with its agent's latest reload. */
function findValuesReceivedAt(process: AppProcess, context: AppContext, until: number): number {
  const changedAt = findLastChange(process, context, until)?.at ?? context.window.startedAt;
  const reloadedAt = loadAt(process, until)?.at ?? process.startedAt;
  return Math.max(process.startedAt, changedAt, reloadedAt);
}

/** Returns whether a crash or the silence of this process can be evidence against a change. */
function isJudged(process: AppProcess, window: HealthWindow, until: number): boolean {
  const { startedAt, lastSeenAt, isConnected, placedAt } = process;
  // A change can crash a process before it is asked to report.
  const hasEndedBeforePlacement = !isConnected && lastSeenAt < Math.max(window.openedAt, startedAt) + placementMs;
  // A failure with a rollout's candidate is no evidence against a published change.
  return (placedAt !== null || hasEndedBeforePlacement) && !isInRollout(process, until);
}

function toObserved(process: AppProcess, context: AppContext): ObservedProcess {
  const { window } = context;
  const { app, instance, client, pool, startedAt, lastSeenAt, isConnected, wasStopped } = process;
  const until = workedUntil(process, window);
  const role = isJudged(process, window, until) ? 'holder' : 'none';
  // The shared rules blame a crash that follows soon after `roleSince`.
  const roleSince = findValuesReceivedAt(process, context, until);
  // They take `hasLeft` and `wasStopped` as proof that an exit was no crash, so a reported crash must clear both.
  const isCleanExit = hasLeftCleanly(process);
  // They need only the time of a report, to notice silence. Other files of this folder judge rejections and reads.
  const at = lastSignOfLifeAt(process, window);
  const livenessReport = { role, status: 'healthy', isUsed: true, reason: null, at, healthySince: roleSince } as const;
  return {
    app,
    instance,
    client,
    group: groupOf(process, context),
    pool,
    startedAt,
    lastSeenAt,
    isConnected,
    hasLeft: isCleanExit,
    wasStopped: isCleanExit ? wasStopped : undefined,
    role,
    roleSince,
    triesOtherChange: false,
    report: livenessReport,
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
 * Leaves out the processes that were probably stopped to restart with a pending config. Without an agent, many send no
 * goodbye then, and so look like crashes. That is no evidence against a change that they never read.
 */
function withoutStoppedForRestart({ processes, changes, window, now }: AppContext): readonly AppProcess[] {
  const lastStartAt = Math.max(...processes.map(({ startedAt }) => startedAt));
  const wasProbablyStoppedForRestart = (process: AppProcess): boolean => {
    const { isConnected, unreadKeys = [], startedAt, lastSeenAt } = process;
    if (isConnected || unreadKeys.length === 0) return false;
    if (hasEndedAfterLiveChange(process, changes)) return false;
    // Any later process of the app that started in the window counts, because a replacement can have another name.
    const hasSuccessor = lastStartAt > Math.max(startedAt, window.startedAt);
    const mayStillGetSuccessor = now - lastSeenAt < replacementMs;
    return hasSuccessor || mayStillGetSuccessor;
  };
  return processes.filter((process) => !wasProbablyStoppedForRestart(process));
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

/** Selects the processes that ran during the trial, converts each one, and then merges the workers of each pool. */
export function toAppView(context: AppContext, poolStarts: PoolStarts): AppView {
  const { window, app, now } = context;
  // The trial begins again after a recovery from crashes, so that those do not count towards the next failure.
  const startedAt = Math.max(window.startedAt, app.lossesClearedAt ?? -Infinity);
  const trial: Trial = { startedAt, stageMs: watchMs, ignore: [], isPublished: true };
  const followed = { ...context, changes: followedChangesOf(context) };
  const processes = withoutStoppedForRestart(context)
    .filter((process) => workedUntil(process, window) >= startedAt)
    .map((process) => toObserved(process, followed));
  // `joinWorkers` presents a worker and its replacements as one process.
  return { trial, app, processes: withPoolAges(joinWorkers(processes), poolStarts), now };
}
