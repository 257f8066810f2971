// Finds the instances that a partial failure affects, so that newer values reach them before any other. It compares
// the instances with each other, and so needs no baseline. window.rules.ts defines the terms.
import { groupBy } from '../../../common/group-by';
import type { Count } from '../../instances/counters.rules';
import { minSampleSize } from '../../judging/baseline.rules';
import { isResponsesOrOutcomes } from '../../judging/signals.rules';
import { signalsIn, sumWork } from '../../judging/work.rules';
import type { AppContext } from './app-context.rules';
import type { NewWork } from './samples.rules';
import { isOngoing } from './window.rules';

interface RecentCount extends Count {
  /** The number of events since the last report with a bad one. */
  readonly streak: number;
}

/** The latest events of each connected instance. They are kept only for an app that restarts in turns. */
export type RecentCounts = ReadonlyMap<string, RecentCount>;

/** The counts are scaled down to this many events, so that newer work displaces older work at any rate of traffic. */
const maxEvents = 50;

/** Counts the signals that are known to fail, or else requests and jobs. */
function selectSignals({ app }: AppContext, newWork: readonly NewWork[]): readonly string[] {
  const signals = signalsIn(newWork.map(({ work }) => work));
  const failing = signals.filter((signal) => app.failures.some((it) => isOngoing(it) && it.signal === signal));
  return failing.length > 0 ? failing : signals.filter(isResponsesOrOutcomes);
}

function addCounts(known: RecentCount, counts: readonly Count[]): RecentCount {
  const all = counts.reduce((sum, count) => sum + count.all, 0);
  const bad = counts.reduce((sum, count) => sum + count.bad, 0);
  const scale = Math.min(1, maxEvents / (known.all + all));
  return { all: (known.all + all) * scale, bad: (known.bad + bad) * scale, streak: bad > 0 ? 0 : known.streak + all };
}

export function stepRecentCounts(
  previous: RecentCounts,
  newWork: readonly NewWork[],
  context: AppContext,
): RecentCounts {
  if (!context.app.gate) return new Map();
  const signals = selectSignals(context, newWork);
  const workByInstance = groupBy(newWork, ({ process }) => process.instance);
  const connected = context.processes.filter(({ isConnected }) => isConnected).map(({ instance }) => instance);
  return new Map(
    Array.from(new Set(connected), (instance) => {
      const counters = workByInstance.get(instance)?.map(({ work }) => work) ?? [];
      const added = signals.map((signal) => sumWork(signal, counters));
      return [instance, addCounts(previous.get(instance) ?? { all: 0, bad: 0, streak: 0 }, added)];
    }),
  );
}

/** Returns the instances whose share of bad events is at least half that of the worst one. */
export function findAffectedInstances(counts: RecentCounts): readonly string[] {
  // Scaling never reaches zero, so a count that rounds to it is forgotten.
  const withBadEvents = [...counts].filter(([, { bad }]) => Math.round(bad) > 0);
  // An instance that works again gives way to one that does not. Otherwise it stays, because a streak can be chance.
  const stillFailing = withBadEvents.filter(([, { streak }]) => streak < minSampleSize);
  const compared = stillFailing.length > 0 ? stillFailing : withBadEvents;
  const maxShare = Math.max(...compared.map(([, { all, bad }]) => bad / all));
  const affected = compared.filter(([, { all, bad }]) => bad / all >= maxShare / 2);
  return affected.map(([instance]) => instance).toSorted();
}
