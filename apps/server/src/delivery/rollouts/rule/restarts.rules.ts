// A process that reads a config only at startup keeps its old value when it becomes a holder. It is pending until it
// restarts, and proves nothing about the change. A cron job of the same app does read the change, but runs other code.
import { countersOf } from '../../instances/counters.rules';
import {
  groupBy,
  hasReadChange,
  isCurrentHolder,
  isHealthy,
  isLive,
  isPending,
  reportOf,
  wasHealthyFor,
} from './evidence.rules';
import type { ObservedProcess } from './evidence.rules';
import type { AppView } from './losses.rules';
import { isResponsesOrOutcomes } from './signals.rules';

/** The reads in this time after a process's start count as reads at startup. */
export const startupMs = 60_000;

function doesWork(process: ObservedProcess): boolean {
  const periods = Object.values(countersOf(reportOf(process)) ?? {});
  return periods.some(({ counts }) =>
    Object.entries(counts).some(([signal, count]) => isResponsesOrOutcomes(signal) && (count?.all ?? 0) > 0),
  );
}

/**
 * An instance is pending if a process that does its work is. Without measured work, all its processes must be. A process
 * that has started beside a pending one may be a cron job, so it counts only once it has outlasted a stage.
 */
function isInstancePending(processes: readonly ObservedProcess[], { rollout, now }: AppView): boolean {
  const pending = processes.filter(isPending);
  if (pending.length === 0) return false;
  const lastPendingStartAt = Math.max(...pending.map(({ startedAt }) => startedAt));
  const longRunning = processes.filter(
    ({ startedAt }) => startedAt <= lastPendingStartAt || now - startedAt >= Math.max(startupMs, rollout.stageMs),
  );
  const working = longRunning.filter(doesWork);
  return working.length > 0 ? working.some(isPending) : longRunning.every(isPending);
}

/** Returns the names of the app's pending instances, in a stable order, because they are logged. */
export function findPendingHolders(view: AppView): readonly string[] {
  const holders = view.processes.filter((process) => isCurrentHolder(process, view.now));
  if (!holders.some(isPending)) return [];
  return [...groupBy(holders, ({ instance }) => instance)]
    .filter(([, own]) => isInstancePending(own, view))
    .map(([instance]) => instance)
    .sort();
}

/** Returns the healthy holders that have read the change, except those that only run beside a pending service. */
export function findReaders({ app, processes, now }: AppView): readonly ObservedProcess[] {
  const isBesideService = (process: ObservedProcess): boolean =>
    app.pendingHolders?.includes(process.instance) === true && !isPending(process) && !doesWork(process);
  return processes.filter(
    (process) => isLive(process, now) && isHealthy(process) && hasReadChange(process) && !isBesideService(process),
  );
}

/** While an app has pending holders, a reader must last a whole stage, which a cron job does not. */
export const canVouch = (reader: ObservedProcess, { rollout, app }: AppView): boolean =>
  app.pendingHolders === undefined || wasHealthyFor(reader, rollout.stageMs);
