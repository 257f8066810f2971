// Adds up the work that the processes of a rollout report. The rule's ledger skips outliers and starts again with each
// leader. The tally counts everything, and is plain JSON, so that a leader can hand it over.
import { signalsIn, sumWork } from '../rule/baseline.rules';
import { countersOf, noCounters, workInStep } from '../rule/counters.rules';
import type { Counters } from '../rule/counters.rules';
import { hasDropped, isLive, processKeyOf, reportOf, silentAfterMs } from '../rule/evidence.rules';
import type { Evidence, ObservedProcess } from '../rule/evidence.rules';
import type { Progress } from '../rule/progress.rules';

/** `after` is the work of the former holders after a halt. */
type Side = 'with' | 'without' | 'before' | 'after';

export type AppTally = Readonly<Record<Side, Counters>> & { readonly app: string };

export interface Tally {
  readonly at: number;
  readonly apps: readonly AppTally[];
  /** The work of each process that the apps include, by side and process. */
  readonly counted: Readonly<Record<string, { readonly total: Counters; readonly seenAt: number }>>;
}

/** A process is missing from the survey while it moves to another node, and must not be counted again afterwards. */
const processMemoryMs = 600_000;
/** Clients of 0.5.0 report a rate, which says little about a longer pause. */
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

/** Adds the work that was reported since the last call. */
export function countWork(
  tally: Tally,
  rollout: Pick<Progress, 'apps' | 'startedAt'>,
  { processes, now }: Pick<Evidence, 'processes' | 'now'>,
  { isHalted = false } = {},
): Tally {
  const seconds = Math.min(maxStepSeconds, (now - tally.at) / 1_000);
  if (seconds <= 0) return tally;
  const apps = new Map([...rollout.apps.map(({ app }) => openApp(app)), ...tally.apps].map((own) => [own.app, own]));
  const counted = Object.fromEntries(
    Object.entries(tally.counted).filter(([, { seenAt }]) => now - seenAt < processMemoryMs),
  );
  const add = (app: string, side: Side, work: Counters): void => {
    const own = apps.get(app);
    if (own) apps.set(app, { ...own, [side]: addCounters(own[side], work) });
  };
  for (const process of processes) {
    const report = reportOf(process);
    const counters = report && countersOf(report);
    if (!counters || !apps.has(process.app) || hasDropped(process)) continue;
    if (!report.counters && !isLive(process, now)) continue;
    const activeSide = process.role === 'holder' ? 'with' : 'without';
    const side = isHalted ? 'after' : activeSide;
    const previous = countedFor(tally, side, process);
    const work = workInStep(report, previous ?? noCounters, seconds);
    add(process.app, side, work);
    counted[side + processKeyOf(process)] = { total: addCounters(previous ?? noCounters, work), seenAt: now };
    // The past of a process that joins later overlaps with the rollout.
    const isFirstReport = !isHalted && !previous && !countedFor(tally, 'without', process);
    if (isFirstReport && process.roleSince - rollout.startedAt < silentAfterMs)
      add(process.app, 'before', counters.before);
  }
  return { at: now, apps: [...apps.values()], counted };
}
