// A pool is the worker processes of one supervisor, such as gunicorn, which may replace a worker every few seconds.
// The rules judge a series of such workers as one process. A crash ends a series, so crash loops still show.
import { groupBy } from '../../common/group-by';
import { isPending, processKeyOf, reportOf, reportsHealth } from './process.rules';
import type { HealthReport, ObservedProcess, Process } from './process.rules';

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
  const series: Worker[] = [];
  for (const worker of pool.toSorted((a, b) => a.startedAt - b.startedAt)) {
    const predecessor = series.find(({ hasLeft, lastSeenAt }) => hasLeft && lastSeenAt <= worker.startedAt);
    if (predecessor) series[series.indexOf(predecessor)] = inherit(worker, predecessor);
    else series.push(worker);
  }
  return series;
}

/** Gives the successor of a worker that exited cleanly its age, its time with the change, and its healthy time. */
export const joinWorkers = <Worker extends ObservedProcess>(processes: readonly Worker[]): readonly Worker[] =>
  joinSeries(processes, (successor, predecessor) => {
    const { startedAt, role, roleSince } = predecessor;
    if (role !== successor.role || !reportsHealth(role)) return { ...successor, startedAt };
    // The time of a pending worker is no time with the change, so a successor that uses the change starts from zero.
    if (isPending(predecessor) && reportOf(successor) && !isPending(successor)) return { ...successor, startedAt };
    const earlier = reportOrStartOf(predecessor);
    const own = reportOf(successor) ?? { ...reportOrStartOf(successor), unreadKeys: earlier.unreadKeys };
    const report = { ...own, isUsed: own.isUsed || earlier.isUsed, healthySince: earlier.healthySince };
    return { ...successor, startedAt, roleSince, report };
  });

/** A worker that has not reported yet has been silent only since its own start. */
function reportOrStartOf(worker: ObservedProcess): HealthReport {
  const { role, roleSince: at } = worker;
  return reportOf(worker) ?? { role, status: 'starting', isUsed: false, reason: null, at, healthySince: at };
}

/** Separates running processes from ended ones. A pool's clean exits count as one end, once it has no worker left. */
export function splitByEnd(processes: readonly Process[]): Readonly<Record<'running' | 'ended', readonly Process[]>> {
  const joined = joinSeries(processes, (successor, { startedAt }) => ({ ...successor, startedAt }));
  const running = joined.filter(({ isConnected }) => isConnected);
  const ends = groupBy(
    joined.filter(({ isConnected }) => !isConnected),
    (process) => (process.pool && process.hasLeft ? poolKeyOf(process) : processKeyOf(process)),
  );
  for (const process of running) ends.delete(poolKeyOf(process));
  return { running, ended: Array.from(ends.values(), ([first]) => first) };
}

/** Takes processes in the order of their arrival. A pool's first holder shows how long the pool has had the change. */
export function findFirstHolders(processes: readonly ObservedProcess[]): ReadonlySet<ObservedProcess> {
  const holders = processes.filter(({ pool, role, hasLeft }) => pool && role === 'holder' && hasLeft);
  return new Set(Array.from(groupBy(holders, poolKeyOf).values(), ([first]) => first));
}
