// Adds up the counters that the processes of a rollout report, into the totals that users see for each app. Holders
// work with the change, and controls without it. A holder is pending if it read a changed config only at startup.
// ../../judging/process.rules.ts defines the states of a process. Times are on the cluster's clock, `consensus.now`.
//
// These totals (the tally) are plain JSON, so that the leader can copy them to the nodes that may succeed it. They are
// only for display: the rule that halts a rollout keeps its own counts, in ../rule/ledger.rules.ts.
import { groupBy } from '../../../common/group-by';
import { type Counters, noCounters, subtract } from '../../instances/counters.rules';
import { scoreSamples } from '../../judging/debt.rules';
import {
  hasDropped,
  hasReadChange,
  heardAtOf,
  isPending,
  type ObservedProcess,
  processKeyOf,
  reportOf,
} from '../../judging/process.rules';
import type { Scorecard } from '../../judging/scorecard.rules';
import { addCounters } from '../../judging/work.rules';
import { wasPresentAtStart } from '../rule/app-baseline.rules';
import type { Evidence } from '../rule/evidence.rules';
import { runsOldValues, spansLoad } from '../rule/service-values.rules';
import type { Progress } from '../rule/progress.rules';

/** The work with the change, without it, before the rollout, and of the former holders after a halt. */
type Side = 'with' | 'without' | 'before' | 'after';

export type AppTally = Readonly<Record<Side, Counters>> & { readonly app: string };

interface ProcessTally {
  readonly total: Counters;
  readonly seenAt: number;
  /** The time of the report with that total. */
  readonly reportedAt?: number;
}

export interface Tally {
  /** When it was last updated. */
  readonly at: number;
  readonly apps: readonly AppTally[];
  /** The totals that were already added, by side and process. Reports are cumulative, so these are subtracted. */
  readonly byProcess: Readonly<Record<string, ProcessTally>>;
}

/** A process disappears while it moves to another node. Its totals are kept this long, to prevent double counting. */
const processMemoryMs = 600_000;

export const openTally = (at: number): Tally => ({ at, apps: [], byProcess: {} });

const openApp = (app: string): AppTally => ({
  app,
  with: noCounters,
  without: noCounters,
  before: noCounters,
  after: noCounters,
});

const toKey = (side: Side, process: ObservedProcess): string => side + processKeyOf(process);

export const totalOfProcess = (tally: Tally, side: Side, process: ObservedProcess): Counters | undefined =>
  tally.byProcess[toKey(side, process)]?.total;

/** The increase of one process's counters since the previous tally. */
interface Delta {
  readonly process: ObservedProcess;
  readonly side: Side;
  readonly increase: Counters;
}

interface CountOptions {
  readonly isHalted?: boolean;
  /**
   * The signals in which an app's holders are doing badly enough to delay the rollout. A scorecard is the halting
   * rule's state for one app and signal.
   */
  readonly suspicious?: readonly Scorecard[];
}

/** Adds the work that was reported since the last call. After a halt, pass only the former holders. */
export function countWork(
  previous: Tally,
  rollout: Pick<Progress, 'apps' | 'startedAt'>,
  { processes, now }: Pick<Evidence, 'processes' | 'now'>,
  { isHalted = false, suspicious = [] }: CountOptions = {},
): Tally {
  if (now <= previous.at) return previous;
  const known = listAppTallies(previous, rollout);
  const deltas = processes
    .filter(({ app }) => known.has(app))
    .flatMap((process) => findDelta(previous, process, isHalted ? 'after' : sideOf(process)) ?? []);
  const baselines = isHalted ? [] : deltas.flatMap(({ process }) => findNewBaseline(previous, process, rollout) ?? []);
  // Work that may or may not have used the change is counted only if it is evidence against the change.
  const counted = deltas
    .map(toWorkSide)
    .filter((delta) => !isOfUnknownSide(delta, previous) || addsToSuspicion(delta, rollout, suspicious));
  const deltasByApp = groupBy([...counted, ...baselines], ({ process }) => process.app);
  const apps = [...known.values()].map((appTally) => addDeltas(appTally, deltasByApp.get(appTally.app) ?? []));
  return { at: now, apps, byProcess: updateProcesses(previous, deltas, now) };
}

/** Returns the totals by app. An app keeps its previous totals, and one that is new in the rollout starts at zero. */
function listAppTallies(previous: Tally, rollout: Pick<Progress, 'apps'>): ReadonlyMap<string, AppTally> {
  const empty = rollout.apps.map(({ app }) => openApp(app));
  return new Map([...empty, ...previous.apps].map((appTally) => [appTally.app, appTally]));
}

const addDeltas = (appTally: AppTally, deltas: readonly Delta[]): AppTally =>
  deltas.reduce((sum, { side, increase }) => ({ ...sum, [side]: addCounters(sum[side], increase) }), appTally);

const sideOf = ({ role }: ObservedProcess): Side => (role === 'holder' ? 'with' : 'without');

/** A holder works without the change until its agent loads it. Its running totals still belong to its role. */
const toWorkSide = (delta: Delta): Delta => (runsOldValues(delta.process) ? { ...delta, side: 'without' } : delta);

/**
 * Some work of holders belongs to neither side for certain: that of a pending holder that has not reported reading the
 * change, that with unknown values, and that across a restart.
 */
function isOfUnknownSide({ process, side }: Delta, { byProcess }: Tally): boolean {
  if (side !== 'with') return false;
  const countedUntil = byProcess[toKey(side, process)]?.reportedAt ?? process.roleSince;
  const isUnread = isPending(process) && !hasReadChange(process);
  return isUnread || process.serviceValues === 'unknown' || spansLoad(process, countedUntil);
}

/** Returns whether the work is worse than required (has a shortfall) in a signal that is suspicious for its app. */
function addsToSuspicion(
  { process, increase }: Delta,
  { apps }: Pick<Progress, 'apps'>,
  suspicious: readonly Scorecard[],
): boolean {
  const sample = { before: reportOf(process)?.counters?.before ?? noCounters, work: increase };
  // The app's progress includes how well it worked before the rollout, which sets the requirement.
  const baseline = apps.find(({ app }) => app === process.app) ?? {};
  return suspicious.some(
    ({ app, signal }) => app === process.app && scoreSamples(signal, [sample], baseline).shortfall > 0,
  );
}

function findDelta(previous: Tally, process: ObservedProcess, side: Side): Delta | undefined {
  const counters = reportOf(process)?.counters;
  // A holder that has dropped the candidate, because it reached no node, no longer works with the change.
  if (!counters || hasDropped(process)) return undefined;
  const previousTotal = totalOfProcess(previous, side, process) ?? noCounters;
  return { process, side, increase: subtract(counters.since, previousTotal) };
}

/**
 * Every report repeats the process's counters from before it joined the rollout, so only its first report adds them. A
 * process that joined late is skipped, because the change may already have affected those counters.
 */
function findNewBaseline(
  previous: Tally,
  process: ObservedProcess,
  rollout: Pick<Progress, 'startedAt'>,
): Delta | undefined {
  const isKnown = totalOfProcess(previous, 'with', process) ?? totalOfProcess(previous, 'without', process);
  if (isKnown || !wasPresentAtStart(process, rollout)) return undefined;
  const counters = reportOf(process)?.counters;
  return counters && { process, side: 'before', increase: counters.before };
}

function updateProcesses(previous: Tally, deltas: readonly Delta[], now: number): Tally['byProcess'] {
  const recent = Object.entries(previous.byProcess).filter(([, { seenAt }]) => now - seenAt < processMemoryMs);
  const byProcess = Object.fromEntries(recent);
  for (const { process, side, increase } of deltas) {
    const previousTotal = totalOfProcess(previous, side, process) ?? noCounters;
    byProcess[toKey(side, process)] = {
      total: addCounters(previousTotal, increase),
      seenAt: now,
      reportedAt: heardAtOf(process),
    };
  }
  return byProcess;
}
