// Finds the configs that are pending in an app. A config is
// pending in a process that read it only at startup, if its value has changed since. Reports list such configs as
// `unreadKeys`. The work of that process is no evidence for the config's changes.
//
// A process follows the configs that it has subscribed to. evidence.rules.ts describes a `WatchedProcess`, and
// window.rules.ts defines the other terms. Times are in milliseconds since the epoch, on the leader's clock.
import { groupBy } from '../../../common/group-by';
import type { Counters } from '../../instances/counters.rules';
import { pendingKeysOf } from '../../instances/pending-restarts.rules';
import { doesWork, isLongRunning } from '../../instances/process-kinds.rules';
import { followsAny, type WatchedProcess } from './evidence.rules';
import { reportMs } from './window.rules';

/** Returns the work that a process has reported: along with its pending configs, and since the window began. */
export const knownCountersOf = ({ baseline, report }: WatchedProcess): readonly (Counters | undefined)[] => [
  baseline,
  report?.counters?.since,
];

/**
 * A side process, such as a cron job, is no restart of its instance, because an older process ran for its whole life.
 * A new worker of a pool (a supervisor, such as gunicorn) is no side process, because it replaces an earlier worker.
 */
export const isSideProcess = (process: WatchedProcess, others: readonly WatchedProcess[]): boolean =>
  !process.pool &&
  others.some(
    ({ instance, startedAt, lastSeenAt }) =>
      instance === process.instance && startedAt < process.startedAt && lastSeenAt >= process.lastSeenAt,
  );

/**
 * Takes the processes of one app, and returns the configs of each pending instance. By `pendingKeysOf`, a config is
 * pending in an instance if it is in one process that works or takes turns, or else in all its services.
 */
export function pendingByInstance(processes: readonly WatchedProcess[]): ReadonlyMap<string, readonly string[]> {
  const pending = new Map<string, readonly string[]>();
  if (!processes.some(({ unreadKeys }) => unreadKeys?.length)) return pending;
  for (const [instance, own] of groupBy(processes, (process) => process.instance)) {
    const keys = pendingKeysOf(
      own.map((process) => ({
        unreadKeys: process.unreadKeys,
        doesWork: doesWork(knownCountersOf(process)),
        takesTurns: process.takesTurns,
        isService: isLongRunning(process),
        watched: { has: (key) => followsAny(process, [key]) },
      })),
    );
    if (keys.length > 0) pending.set(instance, keys);
  }
  return pending;
}

/**
 * Returns the pending configs of an app. While none of its processes is established, as in the middle of a restart, the
 * processes that have ended decide.
 */
export function pendingKeysOfApp(processes: readonly WatchedProcess[]): ReadonlySet<string> {
  // A process is established after two report intervals, by which time it has reported its pending configs.
  const established = processes.filter(
    ({ isConnected, startedAt, lastSeenAt }) => isConnected && lastSeenAt - startedAt >= 2 * reportMs,
  );
  const deciding = established.length > 0 ? established : processes.filter(({ unreadKeys }) => unreadKeys?.length);
  return new Set([...pendingByInstance(deciding).values()].flat());
}
