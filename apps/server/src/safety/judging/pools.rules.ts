// A pool is the worker processes of one supervisor, such as gunicorn, which may replace a worker every few seconds.
// No single worker then lives long enough to prove that a change is harmless, so the rules judge a series of workers as
// one process. In a series, each worker starts after its predecessor has exited cleanly (`hasLeft`). A crash ends a
// series, so crash loops still show.
//
// process.rules.ts defines the roles and states of a process. A holder is a process that has the change.
// Times are only compared with each other, so any clock will do if all processes in a call are on the same one.
import { groupBy } from '../../common/group-by';
import {
  type HealthReport,
  isPending,
  type ObservedProcess,
  type Process,
  processKeyOf,
  reportOf,
  reportsHealth,
} from './process.rules';

const poolKeyOf = ({ app, instance, pool }: Process): string => JSON.stringify([app, instance, pool]);

type Inherit<Worker> = (successor: Worker, predecessor: Worker) => Worker;

/** Replaces each series of workers with its last one, which inherits from those before it. */
function joinSeries<Worker extends Process>(processes: readonly Worker[], inherit: Inherit<Worker>): readonly Worker[] {
  const workers = processes.filter(({ pool }) => pool);
  if (workers.length === 0) return processes;
  const joined = [...groupBy(workers, poolKeyOf).values()].flatMap((pool) => joinPool(pool, inherit));
  return [...processes.filter(({ pool }) => !pool), ...joined];
}

function joinPool<Worker extends Process>(pool: readonly Worker[], inherit: Inherit<Worker>): readonly Worker[] {
  // Workers run side by side, so a pool has several series. This has the latest worker of each.
  const latest: Worker[] = [];
  for (const worker of pool.toSorted((a, b) => a.startedAt - b.startedAt)) {
    const predecessor = latest.find(({ hasLeft, lastSeenAt }) => hasLeft && lastSeenAt <= worker.startedAt);
    if (predecessor) latest[latest.indexOf(predecessor)] = inherit(worker, predecessor);
    else latest.push(worker);
  }
  return latest;
}

/** Replaces each series of workers with one process. Other processes stay as they are. */
export const joinWorkers = <Worker extends ObservedProcess>(processes: readonly Worker[]): readonly Worker[] =>
  joinSeries(processes, inheritHistory);

const inheritAge = <Worker extends Process>(successor: Worker, predecessor: Worker): Worker => ({
  ...successor,
  startedAt: predecessor.startedAt,
});

/** Gives the successor its predecessor's `startedAt` and, if possible, its `roleSince` and `healthySince`. */
function inheritHistory<Worker extends ObservedProcess>(successor: Worker, predecessor: Worker): Worker {
  const withSeriesAge = inheritAge(successor, predecessor);
  // Time in a role carries over only to the same role, and only holders and controls report `healthySince`.
  if (predecessor.role !== successor.role || !reportsHealth(predecessor.role)) return withSeriesAge;
  // A pending worker still ran with the old value, so the first one that uses the change must prove its health itself.
  // Only the successor's own report can show that it is no longer pending.
  const ownReport = reportOf(successor);
  const isFirstWithChange = isPending(predecessor) && ownReport !== undefined && !isPending(successor);
  if (isFirstWithChange) return withSeriesAge;

  const earlier = reportOf(predecessor) ?? assumedReportOf(predecessor);
  // Until the successor reports, it is assumed to have the same pending configs (`unreadKeys`) as its predecessor.
  const own = ownReport ?? { ...assumedReportOf(successor), unreadKeys: earlier.unreadKeys };
  const report = { ...own, isUsed: own.isUsed || earlier.isUsed, healthySince: earlier.healthySince };
  return { ...withSeriesAge, roleSince: predecessor.roleSince, report };
}

/**
 * Stands in for a worker's first report, so that the worker's silence is measured from when it got its own role, and
 * not from the start of the series.
 */
const assumedReportOf = ({ role, roleSince }: ObservedProcess): HealthReport => ({
  role,
  status: 'starting',
  isUsed: false,
  reason: null,
  at: roleSince,
  healthySince: roleSince,
});

/**
 * Separates running processes from ended ones. The clean exits of a pool's workers are routine: they are ignored while
 * the pool has a running worker, and count as a single end once it has none.
 */
export function splitByEnd(processes: readonly Process[]): Readonly<Record<'running' | 'ended', readonly Process[]>> {
  const joined = joinSeries(processes, inheritAge);
  const running = joined.filter(({ isConnected }) => isConnected);
  const runningPools = new Set(running.map(poolKeyOf));
  const isCleanWorkerExit = ({ pool, hasLeft }: Process): boolean => Boolean(pool) && hasLeft;
  const ended = joined
    .filter(({ isConnected }) => !isConnected)
    .filter((process) => !(isCleanWorkerExit(process) && runningPools.has(poolKeyOf(process))));
  const endKeyOf = (process: Process): string =>
    isCleanWorkerExit(process) ? poolKeyOf(process) : processKeyOf(process);
  return { running, ended: firstOfEach(ended, endKeyOf) };
}

/**
 * Takes processes in the order of their arrival, and returns each pool's first holder that has exited cleanly. When a
 * node evicts ended processes from memory, it must keep that one, which shows how long the pool has had the change.
 */
export function findFirstHolders(processes: readonly ObservedProcess[]): ReadonlySet<ObservedProcess> {
  const exitedHolders = processes.filter(({ pool, role, hasLeft }) => pool && role === 'holder' && hasLeft);
  return new Set(firstOfEach(exitedHolders, poolKeyOf));
}

const firstOfEach = <Item>(items: readonly Item[], keyOf: (item: Item) => string): readonly Item[] =>
  Array.from(groupBy(items, keyOf).values(), ([first]) => first);
