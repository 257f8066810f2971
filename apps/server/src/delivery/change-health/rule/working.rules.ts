// Decides whether an app works right now, which Home shows in green, and what its restart turns may do. Both need a
// faster answer than a verdict, and neither blames a change. window.rules.ts defines the terms.
// Times are on the leader's clock.
import { groupBy } from '../../../common/group-by';
import { minSampleSize } from '../../judging/baseline.rules';
import { silentAfterMs } from '../../judging/process.rules';
import { isResponsesOrOutcomes } from '../../judging/signals.rules';
import { countSuccesses, signalsIn, sumWork } from '../../judging/work.rules';
import type { AppContext } from './app-context.rules';
import { sumCountedWork } from './counted-work.rules';
import { countsRequests } from './samples.rules';
import type { NewWork } from './samples.rules';
import { maxPauseMs } from './window.rules';
import type { Gate, UntestedChange } from './window.rules';

/** What the leader remembers about an app's latest work. It includes the instances that hold a rollout's candidate. */
export interface LatestWork {
  /** The instances whose latest requests and jobs mostly failed, with the time of that report. */
  readonly failingInstances: ReadonlyMap<string, number>;
  /** The successful requests and jobs with the newest running values, since an instance last failed. */
  readonly goodCount: number;
  /** The time of the last of them. Undefined until there are enough. */
  readonly workedAt?: number | undefined;
}

export const noLatestWork: LatestWork = { failingInstances: new Map(), goodCount: 0 };

/** The first restart with new values must do good work for this long. */
const minProofMs = 10_000;

export function stepLatestWork(previous: LatestWork, newWork: readonly NewWork[], context: AppContext): LatestWork {
  const failingInstances = stepFailingInstances(previous.failingInstances, newWork, context);
  if (failingInstances.size > 0) return { failingInstances, goodCount: 0 };
  const good = newWork.filter(({ isBehind, work }) => !isBehind && countSuccesses([work]) > 0);
  if (good.length === 0) return { ...previous, failingInstances };
  const goodCount = previous.goodCount + countSuccesses(good.map(({ work }) => work));
  const workedAt = goodCount >= minSampleSize ? Math.max(...good.map(({ at }) => at)) : undefined;
  return { failingInstances, goodCount, workedAt };
}

/** An instance keeps failing until it does good work, even while it restarts. One that is gone or idle is forgotten. */
function stepFailingInstances(
  previous: LatestWork['failingInstances'],
  newWork: readonly NewWork[],
  { processes, now }: AppContext,
): LatestWork['failingInstances'] {
  const isRemembered = ([instance, failedAt]: readonly [string, number]): boolean => {
    const connected = processes.filter((process) => process.instance === instance && process.isConnected);
    const isStarting = connected.some(({ hasProblem }) => hasProblem);
    return isStarting || now - failedAt < (connected.length > 0 ? maxPauseMs : silentAfterMs);
  };
  const failing = new Map([...previous].filter(isRemembered));
  for (const [instance, reports] of groupBy(newWork, ({ process }) => process.instance)) {
    const counters = reports.map(({ work }) => work);
    const totals = signalsIn(counters)
      .filter(isResponsesOrOutcomes)
      .map((signal) => sumWork(signal, counters));
    const count = totals.reduce((sum, { all }) => sum + all, 0);
    const failedCount = totals.reduce((sum, { bad }) => sum + bad, 0);
    if (failedCount > count / 2) failing.set(instance, Math.max(...reports.map(({ at }) => at)));
    else if (count > 0) failing.delete(instance);
  }
  return failing;
}

/** Returns undefined unless the app takes turns. `context.app` already has the work of this step. */
export function toGate(context: AppContext, { failingInstances }: LatestWork, isSuspected: boolean): Gate | undefined {
  const { app, processes } = context;
  if (!processes.some(({ takesTurns }) => takesTurns)) return undefined;
  const known = app.gate?.provenIndex ?? 0;
  if (!isSuspected && !app.failures.some(({ recoveredAt }) => recoveredAt === undefined))
    return { provenIndex: findProvenIndex(known, context) };
  const connected = processes.filter(({ isConnected, instance }) => isConnected && failingInstances.has(instance));
  const names = [...new Set(connected.map(({ instance }) => instance))].sort();
  return { provenIndex: known, isSuspected: isSuspected || undefined, failingInstances: names };
}

/** One index stands for all changes up to it, so it stops before the first that is unproven. */
function findProvenIndex(known: number, context: AppContext): number {
  const { app, processes, untested } = context;
  const needsNoWork = processes.some(({ report }) => report !== null) && !countsRequests(context);
  const isProven = (change: UntestedChange): boolean => {
    const { count, healthyMs } = sumCountedWork(app.work, change, { from: change.at, to: Infinity });
    return needsNoWork || (count >= minSampleSize && healthyMs >= minProofMs);
  };
  const firstUnproven = untested.find((change) => change.index > known && !isProven(change));
  const proven = untested.filter(({ index }) => index < (firstUnproven?.index ?? Infinity));
  return Math.max(known, ...proven.map(({ index }) => index));
}
