// Finds the configs that are pending in an app, and the processes that were merely restarted for them. A config is
// pending in a process that read it only at startup, if its value has changed since. Reports list such configs as
// `unreadKeys`. The work of that process is no evidence for the config's changes.
//
// A process follows the configs that it has subscribed to. evidence.rules.ts describes a `WatchedProcess`, and
// window.rules.ts defines the other terms. Times are in milliseconds since the epoch, on the leader's clock.
import { groupBy } from '../../../common/group-by';
import type { Counters } from '../../instances/counters.rules';
import { pendingKeysOf } from '../../instances/pending-restarts.rules';
import { doesWork, isLongRunning } from '../../instances/process-kinds.rules';
import { earlyLossMs, replacementMs } from '../../judging/losses.rules';
import type { AppContext } from './app-context.rules';
import { clockToleranceMs, followsAny } from './evidence.rules';
import type { WatchedProcess } from './evidence.rules';
import { reportMs } from './window.rules';
import type { NotedChange } from './window.rules';

/** Returns the work that a process has reported: along with its pending configs, and since the window began. */
export const knownCountersOf = ({ baseline, report }: WatchedProcess): readonly (Counters | undefined)[] => [
  baseline,
  report?.counters?.since,
];

export const isPendingIn = ({ unreadKeys }: WatchedProcess, keys: readonly string[]): boolean =>
  unreadKeys?.some((key) => keys.includes(key)) ?? false;

/**
 * Returns whether an older process of the same instance ran for this one's whole life, as with a cron job. Such a
 * process is no restart of the instance. A new worker of a pool (a supervisor, such as gunicorn) is exempt, because it
 * replaces an earlier worker.
 */
export const isBesideOlder = (process: WatchedProcess, others: readonly WatchedProcess[]): boolean =>
  !process.pool &&
  others.some(
    ({ instance, startedAt, lastSeenAt }) =>
      instance === process.instance && startedAt < process.startedAt && lastSeenAt >= process.lastSeenAt,
  );

/** Takes the processes of one app. Returns the pending configs by instance, for the instances that have any. */
export function pendingByInstance(processes: readonly WatchedProcess[]): ReadonlyMap<string, readonly string[]> {
  const pending = new Map<string, readonly string[]>();
  if (!processes.some(({ unreadKeys }) => unreadKeys?.length)) return pending;
  for (const [instance, own] of groupBy(processes, (process) => process.instance)) {
    const keys = pendingKeysOf(
      own.map((process) => ({
        unreadKeys: process.unreadKeys,
        doesWork: doesWork(knownCountersOf(process)),
        takesTurns: process.takesTurns,
        isLongRunning: isLongRunning(process),
        watched: { has: (key) => followsAny(process, [key]) },
      })),
    );
    if (keys.length > 0) pending.set(instance, keys);
  }
  return pending;
}

/**
 * Returns the configs for which an app waits for a restart. While none of its processes is established, as in the
 * middle of a restart, the processes that have ended decide.
 */
export function waitingKeysOf(processes: readonly WatchedProcess[]): ReadonlySet<string> {
  // A process is established after two report intervals, by which time it has reported its pending configs.
  const established = processes.filter(
    ({ isConnected, startedAt, lastSeenAt }) => isConnected && lastSeenAt - startedAt >= 2 * reportMs,
  );
  const waiting = established.length > 0 ? established : processes.filter(({ unreadKeys }) => unreadKeys?.length);
  return new Set([...pendingByInstance(waiting).values()].flat());
}

/**
 * Leaves out the pending processes that seem to have been stopped in order to restart. Many send no goodbye then, and
 * so look like crashes. That is no evidence against a change that they never read.
 */
export function withoutRestartedAway({ processes, changes, window, now }: AppContext): readonly WatchedProcess[] {
  const lastStartAt = Math.max(...processes.map(({ startedAt }) => startedAt));
  const wasRestarted = (process: WatchedProcess): boolean => {
    const { isConnected, startedAt, lastSeenAt, unreadKeys = [], takesTurns } = process;
    if (isConnected || unreadKeys.length === 0) return false;
    // Any later process of the app that started in the window counts, because a replacement can have another name.
    const hasSuccessor = lastStartAt > Math.max(startedAt, window.startedAt);
    const isUnreplaced = !hasSuccessor && now - lastSeenAt >= replacementMs;
    // An unreplaced process stays in, to count as a crash. One that takes turns does not: its absence only blocks
    // further restarts.
    if (isUnreplaced && !takesTurns) return false;
    // A change that the process could use without a restart may have crashed it.
    return !hasEndedAfterLiveChange(process, changes);
  };
  return processes.filter((process) => !wasRestarted(process));
}

/**
 * Returns whether the process ended within `earlyLossMs` after the change of a config that it follows, and that was not
 * pending. The end may seem to precede the change, because different nodes can have timed the two.
 */
function hasEndedAfterLiveChange(process: WatchedProcess, changes: readonly NotedChange[]): boolean {
  const { lastSeenAt } = process;
  return changes
    .filter(({ at }) => lastSeenAt - earlyLossMs < at && at <= lastSeenAt + clockToleranceMs)
    .some(({ keys }) => keys.some((key) => followsAny(process, [key]) && !isPendingIn(process, [key])));
}
