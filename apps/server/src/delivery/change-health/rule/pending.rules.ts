// Finds the configs that are pending in an app, and the processes that were merely restarted for them. A config is
// pending in a process that read it only at startup, if its value has changed since. Reports list such configs as
// `unreadKeys`. The work of that process says nothing about the config's changes.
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

export const knownCountersOf = ({ baseline, report }: WatchedProcess): readonly (Counters | undefined)[] => [
  baseline,
  report?.counters?.since,
];

export const isPendingIn = ({ unreadKeys }: WatchedProcess, keys: readonly string[]): boolean =>
  unreadKeys?.some((key) => keys.includes(key)) ?? false;

/** A cron job, for example, runs beside an older process of its instance. So does a new worker, but that is a start. */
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
  const established = processes.filter(
    ({ isConnected, startedAt, lastSeenAt }) => isConnected && lastSeenAt - startedAt >= 2 * reportMs,
  );
  const waiting = established.length > 0 ? established : processes.filter(({ unreadKeys }) => unreadKeys?.length);
  return new Set([...pendingByInstance(waiting).values()].flat());
}

/**
 * Leaves out the pending processes that seem to have been restarted. Many say no goodbye then, and so look like crashes.
 * That is no evidence against a change that they never read.
 */
export function withoutRestartedAway({ processes, changes, window, now }: AppContext): readonly WatchedProcess[] {
  const lastStartAt = Math.max(...processes.map(({ startedAt }) => startedAt));
  const wasRestarted = (process: WatchedProcess): boolean => {
    const { isConnected, startedAt, lastSeenAt, unreadKeys = [], takesTurns } = process;
    if (isConnected || unreadKeys.length === 0) return false;
    const hasSuccessor = lastStartAt > Math.max(startedAt, window.startedAt);
    const hasStayedAway = !hasSuccessor && now - lastSeenAt >= replacementMs;
    // If an instance that takes turns stays away, that only stops the restarts of the others.
    if (hasStayedAway && !takesTurns) return false;
    return !hasEndedAfterLiveChange(process, changes);
  };
  return processes.filter((process) => !wasRestarted(process));
}

/** Returns whether the process ended soon after the change of a config that it follows, and that was not pending. */
function hasEndedAfterLiveChange(process: WatchedProcess, changes: readonly NotedChange[]): boolean {
  const { lastSeenAt } = process;
  return changes
    .filter(({ at }) => lastSeenAt - earlyLossMs < at && at <= lastSeenAt + clockToleranceMs)
    .some(({ keys }) => keys.some((key) => followsAny(process, [key]) && !isPendingIn(process, [key])));
}
