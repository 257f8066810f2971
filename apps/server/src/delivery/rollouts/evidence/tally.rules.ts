// Adds up the counters that the processes of a rollout report, into the totals that users see for each app. The tally is
// plain JSON, so that a leader can hand it over. The halting rule keeps its own counts, in ledger.rules.ts.
import { wasPresentAtStart } from '../rule/baseline.rules';
import { signalsIn, sumWork } from '../rule/work.rules';
import { countersOf, isLegacyReport, noCounters, workInStep } from '../rule/counters.rules';
import type { Counters } from '../rule/counters.rules';
import { hasDropped, isLive, processKeyOf, reportOf } from '../rule/evidence.rules';
import type { Evidence, ObservedProcess } from '../rule/evidence.rules';
import type { Progress } from '../rule/progress.rules';

/** The work with the change, without it, before the rollout, and of the former holders after a halt. */
type Side = 'with' | 'without' | 'before' | 'after';

export type AppTally = Readonly<Record<Side, Counters>> & { readonly app: string };

export interface Tally {
  readonly at: number;
  readonly apps: readonly AppTally[];
  /** The totals that were already added, by side and process. Reports are cumulative, so these are subtracted. */
  readonly counted: Readonly<Record<string, { readonly total: Counters; readonly seenAt: number }>>;
}

/** A process disappears while it moves to another node. Its totals are kept this long, to prevent double counting. */
const processMemoryMs = 600_000;
/** A legacy report (release 0.5.0) has a rate instead of totals. It is extrapolated over at most this time. */
const maxStepSeconds = 10;

export const openTally = (at: number): Tally => ({ at, apps: [], counted: {} });

const openApp = (app: string): AppTally => ({
  app,
  with: noCounters,
  without: noCounters,
  before: noCounters,
  after: noCounters,
});

function addCounters(a: Counters, b: Counters): Counters {
  const entries = signalsIn([a, b]).map((signal) => {
    const { all, bad } = sumWork(signal, [a, b]);
    return [signal, { all, bad }] as const;
  });
  return { seconds: a.seconds + b.seconds, counts: Object.fromEntries(entries) };
}

export const countedFor = (
  { counted }: Pick<Tally, 'counted'>,
  side: Side,
  process: ObservedProcess,
): Counters | undefined => counted[side + processKeyOf(process)]?.total;

/** Adds the work that was reported since the last call. After a halt, pass only the former holders. */
export function countWork(
  tally: Tally,
  rollout: Pick<Progress, 'apps' | 'startedAt'>,
  { processes, now }: Pick<Evidence, 'processes' | 'now'>,
  { isHalted = false } = {},
): Tally {
  const seconds = Math.min(maxStepSeconds, (now - tally.at) / 1_000);
  if (seconds <= 0) return tally;
  const apps = new Map(rollout.apps.map(({ app }) => [app, openApp(app)]));
  for (const appTally of tally.apps) apps.set(appTally.app, appTally);
  const counted = Object.fromEntries(
    Object.entries(tally.counted).filter(([, { seenAt }]) => now - seenAt < processMemoryMs),
  );
  const add = (app: string, side: Side, work: Counters): void => {
    const appTally = apps.get(app);
    if (appTally) apps.set(app, { ...appTally, [side]: addCounters(appTally[side], work) });
  };
  for (const process of processes) {
    const report = reportOf(process);
    const counters = report && countersOf(report);
    if (!counters || !apps.has(process.app) || hasDropped(process)) continue;
    // The last rate of a process that has gone must not be extrapolated any further.
    if (isLegacyReport(report) && !isLive(process, now)) continue;
    const activeSide = process.role === 'holder' ? 'with' : 'without';
    const side = isHalted ? 'after' : activeSide;
    const previous = countedFor(tally, side, process);
    const work = workInStep(report, previous ?? noCounters, seconds);
    add(process.app, side, work);
    counted[side + processKeyOf(process)] = { total: addCounters(previous ?? noCounters, work), seenAt: now };
    // Each process adds its `before` once, although a control starts new counters when it becomes a holder.
    const wasControl = countedFor(tally, 'without', process) !== undefined;
    const isFirstReport = !isHalted && !previous && !wasControl;
    if (isFirstReport && wasPresentAtStart(process, rollout)) add(process.app, 'before', counters.before);
  }
  return { at: now, apps: [...apps.values()], counted };
}
