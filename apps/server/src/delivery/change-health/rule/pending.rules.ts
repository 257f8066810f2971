// A config is pending in a process that read it only at startup, and has not read its current value. The work of such a
// process says nothing about the config's changes.
import { groupBy } from '../../../common/group-by';
import type { Counters } from '../../instances/counters.rules';
import { pendingKeysOf } from '../../instances/pending-restarts.rules';
import { doesWork, isLongRunning } from '../../instances/process-kinds.rules';
import { earlyLossMs, replacementMs } from '../../judging/losses.rules';
import { clockToleranceMs, followsAny } from './evidence.rules';
import type { WatchedProcess } from './evidence.rules';
import type { AppContext } from './stage.rules';
import { reportMs } from './window.rules';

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

/** Returns the configs that wait for a restart in an app. One that has stopped waits until its start is watched. */
export function waitingKeysOf(processes: readonly WatchedProcess[]): ReadonlySet<string> {
  const running = processes.filter(
    ({ isConnected, startedAt, lastSeenAt }) => isConnected && lastSeenAt - startedAt >= 2 * reportMs,
  );
  const waiting = running.length > 0 ? running : processes.filter(({ unreadKeys }) => unreadKeys?.length);
  return new Set([...pendingByInstance(waiting).values()].flat());
}

/**
 * Many processes say no goodbye when they are restarted. That is no evidence against a change that they never read,
 * unless they stay away. For an instance that takes turns, staying away only stops the restarts.
 */
export function withoutRestartedAway({ processes, changes, window, now }: AppContext): readonly WatchedProcess[] {
  const lastStartAt = Math.max(...processes.map(({ startedAt }) => startedAt));
  return processes.filter((process) => {
    const { isConnected, startedAt, lastSeenAt, unreadKeys = [], takesTurns } = process;
    const hasStayedAway = lastStartAt <= Math.max(startedAt, window.startedAt) && now - lastSeenAt >= replacementMs;
    if (isConnected || unreadKeys.length === 0 || (hasStayedAway && !takesTurns)) return true;
    return changes
      .filter(({ at }) => lastSeenAt - earlyLossMs < at && at <= lastSeenAt + clockToleranceMs)
      .some(({ keys }) => keys.some((key) => followsAny(process, [key]) && !unreadKeys.includes(key)));
  });
}
