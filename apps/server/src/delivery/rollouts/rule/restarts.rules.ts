// A process that reads a config only at startup keeps its old value when it becomes a holder. It is pending until it
// restarts, and proves nothing about the change. A cron job of the same app does read the change, but runs other code.
import { groupBy } from '../../../common/group-by';
import { listNames } from '../../../common/problems/list-names';
import { countersOf } from '../../instances/counters.rules';
import { pendingKeysOf } from '../../instances/pending-restarts.rules';
import { doesWork, isLongRunning, startupMs } from '../../instances/process-kinds.rules';
import {
  hasReadChange,
  instancesOf,
  isCurrentHolder,
  isHealthy,
  isLive,
  isPending,
  reportOf,
  wasHealthyFor,
} from '../../judging/process.rules';
import type { ObservedProcess } from '../../judging/process.rules';
import type { RolloutAppView } from './evidence.rules';

const reportsWork = (process: ObservedProcess): boolean => doesWork(Object.values(countersOf(reportOf(process)) ?? {}));

/** Takes the processes of one instance, and returns whether the instance as a whole needs a restart. */
function isInstancePending(processes: readonly ObservedProcess[], { rollout, now }: RolloutAppView): boolean {
  const lastPendingStartAt = Math.max(...processes.filter(isPending).map(({ startedAt }) => startedAt));
  // This is stricter than `isLongRunning`, because a slow cron job beside a pending service must not pass a stage.
  const isProvenService = ({ startedAt }: ObservedProcess): boolean => {
    const hasStartedBesidePending = startedAt > lastPendingStartAt;
    const hasLastedWholeStage = now - startedAt >= Math.max(startupMs, rollout.stageMs);
    return !hasStartedBesidePending || hasLastedWholeStage;
  };
  const reporting = processes.map((process) => ({
    unreadKeys: reportOf(process)?.unreadKeys,
    doesWork: reportsWork(process),
    isLongRunning: isProvenService(process),
  }));
  return pendingKeysOf(reporting).length > 0;
}

/** Returns the names of the app's pending instances, in a stable order, because they are logged. */
export function findPendingHolders(view: RolloutAppView): readonly string[] {
  const holders = view.processes.filter((process) => isCurrentHolder(process, view.now));
  if (!holders.some(isPending)) return [];
  return [...groupBy(holders, ({ instance }) => instance)]
    .filter(([, own]) => isInstancePending(own, view))
    .map(([instance]) => instance)
    .sort();
}

/**
 * Returns the instances that were stopped while they were pending, and are not healthy again. The change may keep them
 * from starting.
 */
export function findRestartingHolders({ processes, now }: RolloutAppView): readonly string[] {
  const holders = processes.filter(({ role }) => role === 'holder');
  // A cron job ends by itself.
  const isService = (process: ObservedProcess): boolean => reportsWork(process) || isLongRunning(process);
  const stopped = holders.filter((holder) => isPending(holder) && !isLive(holder, now) && isService(holder));
  const running = new Set(instancesOf(holders.filter((holder) => isLive(holder, now) && isHealthy(holder))));
  return instancesOf(stopped)
    .filter((instance) => !running.has(instance))
    .toSorted();
}

export const describeRestartingHolders = (names: readonly string[]): string =>
  `Not back from a restart with the change: ${listNames(names)}. ` +
  'Restart no other instance, unless these were removed on purpose. If they cannot start, halt the rollout.';

/** Returns the healthy holders that have read the change, except those that only run beside a pending service. */
export function findReaders({ app, processes, now }: RolloutAppView): readonly ObservedProcess[] {
  const isBesideService = (process: ObservedProcess): boolean =>
    app.pendingHolders?.includes(process.instance) === true && !isPending(process) && !reportsWork(process);
  return processes.filter(
    (process) => isLive(process, now) && isHealthy(process) && hasReadChange(process) && !isBesideService(process),
  );
}

/**
 * A reader must use at least one config completely. While an app has pending holders, it must also last a whole stage,
 * which a cron job does not.
 */
export const canVouch = (reader: ObservedProcess, { rollout, app }: RolloutAppView): boolean =>
  !reportOf(reader)?.areAllUnread && (app.pendingHolders === undefined || wasHealthyFor(reader, rollout.stageMs));
