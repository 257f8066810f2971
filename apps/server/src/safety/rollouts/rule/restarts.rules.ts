// Decides which holders (the processes that have received the change) still need a restart to use it, and which ones
// can show that it works.
//
// A process that reads a config only at startup keeps its old value when it becomes a holder. It is pending until it
// restarts, and proves nothing about that config. Nor does a cron job on the same instance, which runs other code.
//
// ../../judging/process.rules.ts defines the other states, such as current, live and healthy. A `RolloutAppView` (see
// ./evidence.rules.ts) has the stored progress of one app, and its processes. Times are on the leader's clock.
import { groupBy } from '../../../common/group-by';
import { listNames } from '../../../common/problems/list-names';
import { pendingKeysOf } from '../../instances/pending-restarts.rules';
import { doesWork, isLongRunning, startupMs } from '../../instances/process-kinds.rules';
import {
  hasReadChange,
  hasUnreadKeys,
  instancesOf,
  isCurrentHolder,
  isHealthy,
  isLive,
  isPending,
  type ObservedProcess,
  reportOf,
  wasHealthyFor,
} from '../../judging/process.rules';
import type { RolloutAppView } from './evidence.rules';

/** Returns whether the process has served a request or run a job. */
const reportsWork = (process: ObservedProcess): boolean => doesWork(Object.values(reportOf(process)?.counters ?? {}));

/** Takes the processes of one instance, and returns whether the instance as a whole needs a restart. */
function isInstancePending(processes: readonly ObservedProcess[], { rollout, now }: RolloutAppView): boolean {
  // An agent that waits for its turn knows this better than the SDK in its service.
  if (processes.some((process) => process.takesTurns && hasUnreadKeys(process))) return true;
  const lastPendingStartAt = Math.max(...processes.filter(isPending).map(({ startedAt }) => startedAt));
  // A process that started after the pending ones may be a slow cron job, which must not pass a stage.
  const isService = ({ startedAt }: ObservedProcess): boolean => {
    const hasStartedAfterPending = startedAt > lastPendingStartAt;
    const hasLastedWholeStage = now - startedAt >= Math.max(startupMs, rollout.stageMs);
    return !hasStartedAfterPending || hasLastedWholeStage;
  };
  const summaries = processes.map((process) => ({
    unreadKeys: reportOf(process)?.unreadKeys,
    doesWork: reportsWork(process),
    isService: isService(process),
  }));
  // An instance is pending if one of its working processes is pending, or if all its services are.
  return pendingKeysOf(summaries).length > 0;
}

/**
 * Returns the names of the app's pending instances. They are sorted, because the leader stores them in the cluster's
 * log, as `app.pendingHolders`.
 */
export function findPendingHolders(view: RolloutAppView): readonly string[] {
  const holders = view.processes.filter((process) => isCurrentHolder(process, view.now));
  if (!holders.some(isPending)) return [];
  return [...groupBy(holders, ({ instance }) => instance)]
    .filter(([, ofInstance]) => isInstancePending(ofInstance, view))
    .map(([instance]) => instance)
    .sort();
}

/**
 * Returns the instances that were stopped while they were pending, and are not healthy again. The change may keep them
 * from starting.
 */
export function findRestartingHolders({ processes, now }: RolloutAppView): readonly string[] {
  const holders = processes.filter(({ role }) => role === 'holder');
  // A cron job ends by itself, so its end is no restart. Long-running means a minute old, or a supervisor's worker.
  const isMeantToStay = (process: ObservedProcess): boolean => reportsWork(process) || isLongRunning(process);
  const stopped = holders.filter((holder) => isPending(holder) && !isLive(holder, now) && isMeantToStay(holder));
  const running = new Set(instancesOf(holders.filter((holder) => isLive(holder, now) && isHealthy(holder))));
  return instancesOf(stopped)
    .filter((instance) => !running.has(instance))
    .toSorted();
}

export const describeRestartingHolders = (names: readonly string[]): string =>
  `Not back from a restart with the change: ${listNames(names)}. ` +
  'Restart no other instance, unless these were removed on purpose. If they cannot start, halt the rollout.';

/**
 * A reader is a healthy holder that has read the change. On a pending instance, a process that is not pending and
 * reports no work does not count, because it is probably a cron job and not the service.
 */
export function findReaders({ app, processes, now }: RolloutAppView): readonly ObservedProcess[] {
  const pendingInstances = new Set(app.pendingHolders);
  const isIdleOnPendingInstance = (process: ObservedProcess): boolean =>
    pendingInstances.has(process.instance) && !isPending(process) && !reportsWork(process);
  return processes.filter(
    (process) =>
      isLive(process, now) && isHealthy(process) && hasReadChange(process) && !isIdleOnPendingInstance(process),
  );
}

/**
 * Returns whether a reader is enough proof that the app uses the change. A partly pending one can be: if a change sets
 * `timeout`, which it uses immediately, and `poolSize`, which needs a restart, the stage passes and the instance is
 * listed as untried. Only `requireWork` then holds the stage for a restart (`findMissingRestart`, obstacles.rules.ts).
 */
export function canVouch(reader: ObservedProcess, { rollout, app }: RolloutAppView): boolean {
  const needsRestartForEveryConfig = reportOf(reader)?.areAllUnread;
  if (needsRestartForEveryConfig) return false;
  // In an app with pending holders, the reader may be a cron job. It counts as a service once it has been healthy for a
  // whole stage. An empty list is stored as undefined.
  const hasPendingHolders = app.pendingHolders !== undefined;
  return !hasPendingHolders || wasHealthyFor(reader, rollout.stageMs);
}
