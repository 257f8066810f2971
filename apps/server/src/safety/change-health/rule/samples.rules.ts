// Computes the work that each process of an app has done since the previous step, which is the leader's evaluation
// every five seconds. Reports have running totals, so that work is the difference between two of them. It has two
// forms:
// - samples, one for each process, which ../../judging/debt.rules.ts scores to find failures;
// - good work, which can earn a change the health status `no-harm-seen`.
// A load is a start or reload of an agent's service, with the values that it got. A candidate is a rollout's value.
// window.rules.ts defines window, roll-over and pending, and evidence.rules.ts the fields of a process and its report.
// Times are epoch milliseconds on the leader's clock (`consensus.now`).
import { groupBy } from '../../../common/group-by';
import { addCounts, type Count, type Counters, noCount, noCounters, subtract } from '../../instances/counters.rules';
import { loadAt, loadToleranceMs } from '../../judging/agents.rules';
import { type Rating, type Sample, scoreSamples } from '../../judging/debt.rules';
import { hasMostlyFailed } from '../../judging/failures.rules';
import { isResponsesOrOutcomes } from '../../judging/signals.rules';
import type { AppBaseline } from '../../judging/trial.rules';
import { countSuccesses, signalsIn, sumWork } from '../../judging/work.rules';
import type { AppContext } from './app-context.rules';
import type { WindowReport } from './evidence.rules';
import { knownCountersOf } from './pending.rules';
import { isInRollout } from './rollout-holders.rules';
import { type AppProcess, findMissingChanges, hasChange, type RunningValues, valuesOf } from './running-values.rules';
import { type MissingChanges, type NotedChange, reportMs } from './window.rules';

/** The last report that was counted for each process. Its totals are subtracted from those of the next one. */
export type LastReports = ReadonlyMap<string, WindowReport>;

/** The work that one process has reported since the previous step. */
export interface NewWork {
  readonly process: AppProcess;
  /** When the work can have begun. */
  readonly from: number;
  /** The time of the report. */
  readonly at: number;
  readonly work: Counters;
  /** The process's values at that time. */
  readonly values: RunningValues;
  /** Whether another process runs newer values. */
  readonly isBehind: boolean;
}

/** The requests and jobs that one process has handled successfully in a step. */
interface GoodWork extends MissingChanges, Pick<NewWork, 'from' | 'at'> {
  readonly count: number;
}

export interface StepWork {
  /** The values of each connected process. */
  readonly running: readonly RunningValues[];
  readonly newWork: readonly NewWork[];
  /** The part of `newWork` that was done without a rollout's candidate. */
  readonly judgedWork: readonly NewWork[];
  /** One for each item of `judgedWork`, with its counts for every signal. */
  readonly samples: readonly Sample[];
  /** The time of the newest report. The samples have no later work. */
  readonly until: number;
  readonly goodWork: readonly GoodWork[];
  readonly lastReports: LastReports;
}

/** Returns whether any process of the app counts requests or jobs, even if it has had none. */
export function countsRequests({ app, processes }: AppContext): boolean {
  const reported = processes.flatMap(knownCountersOf).flatMap((counters) => Object.keys(counters?.counts ?? {}));
  return [...Object.keys(app.before ?? {}), ...reported].some(isResponsesOrOutcomes);
}

/** Returns a number that is higher for newer values, and the same for equally new ones. */
type RankOf = (values: RunningValues) => number;

/** Ranks values by the log index up to which they have all the changes. Those that lack none rank highest. */
const rankBy =
  (changes: readonly NotedChange[]): RankOf =>
  (values) =>
    findMissingChanges(values, changes).index ?? Infinity;

/**
 * Lists the changes that a process can lack, in no order and with repetitions. Besides the window's own, these are older
 * ones that are still untested, or that a restart has only now begun to use.
 */
const listKnownChanges = ({ changes, untested, restarts }: AppContext): readonly NotedChange[] => [
  ...changes,
  ...untested,
  ...restarts.map(({ change }) => change),
];

/** A process's values are known from its own report, which lists its pending configs, or from its agent's loads. */
const hasKnownValues = ({ report, loads }: AppProcess): boolean => report !== null || loads !== undefined;

export function takeSamples(context: AppContext, previousReports: LastReports): StepWork {
  const { window, processes, now } = context;
  const changes = listKnownChanges(context);
  const rankOf = rankBy(changes);
  const running = processes
    .filter((process) => process.isConnected && hasKnownValues(process))
    .map((process) => valuesOf(process, now));
  const newestRank = Math.max(...running.map(rankOf));

  const { reported, lastReports } = findReportedWork(context, previousReports);
  const newWork = reported.map((item): NewWork => {
    // `from` includes a tolerance, and so is later than a report that comes right after the process's start.
    const values = valuesOf(item.process, Math.max(item.from, item.at));
    return { ...item, values, isBehind: rankOf(values) < newestRank };
  });
  // A failure with a rollout's candidate is no evidence against the published values. The rollout judges it.
  const judgedWork = newWork.filter((item) => !mayHaveUsedCandidate(item));
  const samples = toSamples(judgedWork, rankOf, context);
  const until = Math.max(window.startedAt, ...judgedWork.map(({ at }) => at));
  const goodWork = newWork.flatMap((item) => toGoodWork(item, changes));
  return { running, newWork, judgedWork, samples, until, goodWork, lastReports };
}

/** Returns the rank of untested values with which most requests fail, if there are any. */
function findFailingRank(judgedWork: readonly NewWork[], rankOf: RankOf, { untested }: AppContext): number | undefined {
  const runsUntested = ({ values }: NewWork): boolean => untested.some((change) => hasChange(values, change));
  const workByRank = groupBy(judgedWork.filter(runsUntested), ({ values }) => rankOf(values));
  const [failingRank] = [...workByRank].find(([, items]) => hasMostlyFailed(sumRequests(items))) ?? [];
  return failingRank;
}

/**
 * The work is scored twice: as a whole, and for one part on its own, so that the rest cannot dilute its failures. That
 * part is normally the work with the newest values.
 *
 * But suppose that one instance restarts with a bad change, which is then undone. Until it restarts again, it fails
 * with values that are not the newest. So if some untested values mostly fail, their work is that part instead.
 */
function toSamples(judgedWork: readonly NewWork[], rankOf: RankOf, context: AppContext): readonly Sample[] {
  const failingRank = findFailingRank(judgedWork, rankOf, context);
  const isScoredOnItsOwn = ({ values, isBehind }: NewWork): boolean =>
    failingRank === undefined ? !isBehind : rankOf(values) === failingRank;
  return judgedWork.map((item): Sample => ({
    instance: item.process.instance,
    group: item.process.group,
    // The scoring is shared with rollouts. It judges only holders, and scores those that are not pending on their own.
    isHolder: true,
    isPending: !isScoredOnItsOwn(item),
    // A process's own past may include an outage, which must not look normal. So only the app's baseline applies.
    before: noCounters,
    work: item.work,
  }));
}

/** Compares the work with the app's baseline. */
export const scoreWork = (signal: string, items: readonly NewWork[], app: AppBaseline): Rating =>
  scoreSamples(
    signal,
    items.map(({ work }) => ({ before: noCounters, work })),
    app,
  );

/** Adds up the requests and jobs. */
export function sumRequests(items: readonly NewWork[]): Count {
  const counters = items.map(({ work }) => work);
  const signals = signalsIn(counters).filter(isResponsesOrOutcomes);
  return signals.map((signal) => sumWork(signal, counters)).reduce(addCounts, noCount);
}

const hadCandidate = (process: AppProcess, at: number): boolean => Boolean(loadAt(process, at)?.candidates.length);

/**
 * An SDK can use a candidate as soon as it arrives. An agent's service uses it only from its next load, which can be
 * minutes later, and the agent's reports say when that was.
 */
function mayHaveUsedCandidate({ process, from, at }: NewWork): boolean {
  if (hadCandidate(process, from)) return true;
  return process.isAgent && process.loads ? hadCandidate(process, at) : isInRollout(process, at);
}

type ReportedWork = Omit<NewWork, 'values' | 'isBehind'>;

function findReportedWork(
  { window, processes, now }: AppContext,
  previousReports: LastReports,
): { reported: readonly ReportedWork[]; lastReports: LastReports } {
  // New work can predate the previous step (`observedUntil`) by two report intervals: one that the report covers, and
  // one for its age.
  const maxWorkAgeMs = now - window.observedUntil + 2 * reportMs;
  const lastReports = new Map<string, WindowReport>();
  const reported: ReportedWork[] = [];
  for (const process of processes) {
    const { instance, client, report } = process;
    // The totals start again with each window. `client` identifies a process within its instance.
    const key = `${window.id} ${client} ${instance}`;
    const previous = previousReports.get(key);
    // The previous report stays in effect if this one is skipped below.
    if (previous) lastReports.set(key, previous);
    // Right after a roll-over, a report can still have the totals of the previous window.
    if (report?.window !== window.id || !report.counters) continue;

    const totals = report.counters.since;
    const previousTotals = previous?.counters?.since ?? noCounters;
    // If the node with the newest report fails, another node may supply an older one.
    if (totals.seconds < previousTotals.seconds) continue;
    lastReports.set(key, report);

    // The first report that a leader gets from a process can cover many minutes, which would dilute a new failure. The
    // age of its oldest work is the age of the report plus the time that the report covers.
    const hasOldWork = !previous && now - report.at + totals.seconds * 1_000 > maxWorkAgeMs;
    if (hasOldWork) continue;
    // Nodes' clocks differ a little. Without the tolerance, a process could seem to start before the load that started it.
    const from = Math.max(previous?.at ?? window.startedAt, process.startedAt + loadToleranceMs);
    reported.push({ process, from, at: report.at, work: subtract(totals, previousTotals) });
  }
  return { reported, lastReports };
}

/** Work across a switch of values counts only for the older ones, and work with a candidate not for the value that it hides. */
function toGoodWork({ process, from, at, work }: NewWork, changes: readonly NotedChange[]): readonly GoodWork[] {
  const count = countSuccesses([work]);
  if (count === 0) return [];
  return [{ from, at, count, ...findMissingChanges(valuesOf(process, from), changes, process.hiddenKeys) }];
}

/** Returns the samples of a group of instances, such as a zone, or all samples if no group is named. */
export const samplesIn = (samples: readonly Sample[], group: string | undefined): readonly Sample[] =>
  group ? samples.filter((sample) => sample.group === group) : samples;
