// Turns the health reports of a rollout into scorecards, from which verdict.rules.ts decides whether it halts. There is
// one scorecard for each signal (a measure such as failed responses) of each app, and of each group in an app, such as
// a zone. In it, the holders and the controls each have a debt: the seconds of work that they have lost. It rises while
// they fail, and falls while they work well. See ../../judging/scorecard.rules.ts.
//
// Once per report interval, a step takes a sample of each process (its work since the previous step), and adds the
// samples to the scorecards. The ledger is in the leader's memory, so a step writes no log entry.
//
// A failure that begins right after a stage adds holders is probably caused by the change, so it halts after a shorter
// wait. The scorecards therefore also need to know when a stage begins.
//
// ../../judging/process.rules.ts defines the states of a process, such as live. Times are in milliseconds since the
// epoch.
import { groupBy } from '../../../common/group-by';
import { addCounts, type Count, type Counters, noCount, noCounters, subtract } from '../../instances/counters.rules';
import { stepAppScorecards } from '../../judging/app-scorecards.rules';
import type { Sample } from '../../judging/debt.rules';
import { isOutage } from '../../judging/failures.rules';
import { wholeApp } from '../../judging/groups.rules';
import {
  hasDropped,
  hasReadChange,
  type HealthReport,
  isLive,
  isPending,
  type ObservedProcess,
  processKeyOf,
  reportOf,
} from '../../judging/process.rules';
import { reportIntervalOf } from '../../judging/report-periods.rules';
import { inheritScorecard, type Scorecard, type ScorecardStep } from '../../judging/scorecard.rules';
import { isResponsesOrOutcomes } from '../../judging/signals.rules';
import { countSuccesses, signalsIn, sumWork } from '../../judging/work.rules';
import { extendGoodStreak, withoutEndedDebts, type WorkWithoutChange } from './ended-failures.rules';
import type { Evidence } from './evidence.rules';
import { addStageCounts, inheritStageCounts, type StageCounts } from './outages.rules';
import type { AppProgress, Progress } from './progress.rules';
import { runsOldValues, spansLoad } from './service-values.rules';
import { type FirstWorkTimes, isWarmingUp, type ReportedWork, updateFirstWorkTimes } from './warm-up.rules';

export interface StageScorecard extends Scorecard, WorkWithoutChange {
  /** The successful requests and jobs of the whole app with the change in this stage. Equal in all its scorecards. */
  readonly stageWorkCount?: number;
  /** The events of all stages in holders that use the whole change. Set in the whole app's scorecards. */
  readonly withChange?: Count;
  /** Set in the whole app's scorecards for requests and jobs. See outages.rules.ts. */
  readonly stageCounts?: StageCounts;
  /** The work of every live holder has been scored up to this time. */
  readonly scoredUntil?: number;
}

export interface Ledger {
  readonly steppedAt: number;
  readonly stage: number;
  readonly scorecards: readonly StageScorecard[];
  /** The last counted report of each process. Counters are cumulative, so the next step subtracts it. */
  readonly lastReports: ReadonlyMap<string, HealthReport>;
  readonly firstWorkTimes: FirstWorkTimes;
}

/**
 * The two reports of a process that a step compares. Each has two sets of counters: those from `before` the process
 * became a holder or control, and its running totals `since` then.
 */
interface ReportPair {
  readonly process: ObservedProcess;
  /** The key of the process in `lastReports`. */
  readonly key: string;
  readonly previous: HealthReport | undefined;
  /** Undefined if the process has nothing to count in this step. */
  readonly current: HealthReport | undefined;
}

/**
 * Starts with the ongoing failures that the rollout has stored in the log, so that a new leader still halts for them.
 */
export const openLedger = ({ stage, apps }: Progress, now: number): Ledger => ({
  steppedAt: now,
  stage,
  scorecards: apps.flatMap(({ app, failingSince = {}, failingGroups }) =>
    Object.entries(failingSince).map(([signal, time]) =>
      inheritScorecard({ app, group: failingGroups?.[signal] ?? wholeApp, signal }, time),
    ),
  ),
  lastReports: new Map(),
  firstWorkTimes: new Map(),
});

/** Returns the same ledger if no step is due, or if reports may be missing. */
export function stepLedger(ledger: Ledger, rollout: Progress, evidence: Evidence): Ledger {
  const { now, processes } = evidence;
  const intervalMs = reportIntervalOf(rollout);
  const mayMissReports = evidence.gap !== null;
  if (mayMissReports || now - ledger.steppedAt < intervalMs) return ledger;

  // The length is capped, so that a single step after a long interruption cannot add enough debt to halt.
  const seconds = Math.min(now - ledger.steppedAt, 2 * intervalMs) / 1_000;
  const pairs = pairReports(processes, ledger);
  const reported = pairs.flatMap((pair) => findNewWork(pair, evidence) ?? []);
  const firstWorkTimes = updateFirstWorkTimes(ledger.firstWorkTimes, reported);
  const reportedByApp = groupBy(reported, ({ process }) => process.app);
  const scorecardsByApp = groupBy(ledger.scorecards, ({ app }) => app);
  const step = { rollout, evidence, seconds, isNewStage: rollout.stage !== ledger.stage, firstWorkTimes };
  const scorecards = rollout.apps.flatMap((app) =>
    stepApp(app, scorecardsByApp.get(app.app) ?? [], reportedByApp.get(app.app) ?? [], step),
  );
  return { steppedAt: now, stage: rollout.stage, scorecards, lastReports: collectLastReports(pairs), firstWorkTimes };
}

interface LedgerStep {
  readonly rollout: Progress;
  readonly evidence: Evidence;
  readonly seconds: number;
  readonly isNewStage: boolean;
  readonly firstWorkTimes: FirstWorkTimes;
}

/** The work that one app has reported since the previous step. */
interface NewAppWork {
  /** `reported` and `samples` have one entry for each process. */
  readonly reported: readonly ReportedWork[];
  readonly samples: readonly Sample[];
  /** Excludes pending holders. They need a restart to use the change, so their work does not count in its favor. */
  readonly workWithChange: readonly Counters[];
  /** Whether any holder has read a changed config, now or earlier. */
  readonly isRead: boolean;
}

/** Updates the debts in an app's scorecards, and then sets the fields that `StageScorecard` adds to them. */
function stepApp(
  app: AppProgress,
  previous: readonly StageScorecard[],
  reported: readonly ReportedWork[],
  step: LedgerStep,
): readonly StageScorecard[] {
  const newWork = toNewAppWork(app, reported, step);
  const continued = withoutEndedDebts(previous, newWork.workWithChange);
  const scored = stepAppScorecards(app, continued, newWork.samples, toScorecardStep(app, newWork, step));

  const stageWorkCount = countStageWork(previous, newWork, step);
  const scoredUntil = findScoredUntil(reported, step.evidence);
  return scored.map((scorecard) => {
    const next = { ...scorecard, stageWorkCount, scoredUntil };
    return scorecard.group === wholeApp ? withAppTotals(next, previous, newWork, step) : next;
  });
}

function toNewAppWork(app: AppProgress, reported: readonly ReportedWork[], { firstWorkTimes }: LedgerStep): NewAppWork {
  const samples = reported.map((it) => toSample(it, firstWorkTimes));
  return {
    reported,
    samples,
    workWithChange: samples.filter((sample) => sample.isHolder && !sample.isPending).map(({ work }) => work),
    isRead: app.isRead || reported.some(({ process }) => hasReadChange(process)),
  };
}

/** Returns the facts from which a scorecard decides whether a failure adds debt, and whether it began early. */
function toScorecardStep(
  app: AppProgress,
  { reported, samples, isRead }: NewAppWork,
  { rollout, evidence, seconds, isNewStage }: LedgerStep,
): Omit<ScorecardStep, 'baseline' | 'holders' | 'controls'> {
  const stageStartedAt = rollout.stageEndsAt - rollout.stageMs;
  return {
    now: evidence.now,
    seconds,
    // A new stage widens the rollout to more holders, which restarts the period in which a failure counts as early. An
    // app with one instance gains no further holder, so its period runs from when that instance got the change.
    isWidened: isNewStage && app.size !== 1,
    hasMissedStart: isBeforeLeaderChange(stageStartedAt, evidence) && !isOnsetKnown(reported, evidence),
    // A pending holder may use a part of the change without reporting a read.
    mayUseChange: isRead || samples.some((sample) => sample.isHolder && sample.isPending),
  };
}

/** Counts the successes with the change in this stage. A rollout with `requireWork` needs some in each stage. */
function countStageWork(
  previous: readonly StageScorecard[],
  { workWithChange, isRead }: NewAppWork,
  { isNewStage }: LedgerStep,
): number {
  // The first step of a stage still has work from the stage before.
  if (isNewStage) return 0;
  // An app that has not read the change works without it.
  if (!isRead) return 0;
  // All scorecards of an app have the same count.
  const earlierCount = previous[0]?.stageWorkCount ?? 0;
  return earlierCount + countSuccesses(workWithChange);
}

/** Returns the oldest of the live holders' latest report times. */
function findScoredUntil(reported: readonly ReportedWork[], { now }: Evidence): number {
  const liveHolders = reported.filter(({ process }) => process.role === 'holder' && isLive(process, now));
  return Math.min(now, ...liveHolders.map(({ report }) => report.at));
}

/** Adds the new work to the running totals that only the whole app's scorecards have. */
function withAppTotals(
  scorecard: StageScorecard,
  previous: readonly StageScorecard[],
  { reported, samples, workWithChange }: NewAppWork,
  { evidence, isNewStage }: LedgerStep,
): StageScorecard {
  const { group, signal } = scorecard;
  const known = previous.find((other) => other.group === group && other.signal === signal);
  const withChange = addCounts(known?.withChange ?? noCount, sumWork(signal, workWithChange));
  const goodStreak = extendGoodStreak(signal, samples, known?.goodStreak);
  if (!isResponsesOrOutcomes(signal)) return { ...scorecard, withChange, goodStreak };
  if (isNewStage) return { ...scorecard, withChange, goodStreak, stageCounts: addStageCounts(signal, samples) };

  // A new leader has no counts for this stage, so it starts from the totals that the holders report.
  const earlier = known?.stageCounts ?? inheritStageCounts(sumWork(signal, listMissedTotals(reported, evidence)));
  return { ...scorecard, withChange, goodStreak, stageCounts: addStageCounts(signal, samples, earlier) };
}

/**
 * A leader that missed the start of the stage can still tell whether a failure began right after the holders got the
 * change: if they all got it since, or if all their work with it amounts to an outage.
 */
function isOnsetKnown(reported: readonly ReportedWork[], evidence: Evidence): boolean {
  const holders = reported.filter(({ process }) => process.role === 'holder');
  const withWholeChange = holders.filter(({ process }) => !isPending(process));
  // Pending holders may use a part of the change, so they decide until one has restarted.
  const reports = (withWholeChange.length > 0 ? withWholeChange : holders).map(({ report }) => report);
  if (reports.length === 0) return false;
  if (!reports.some(({ healthySince }) => isBeforeLeaderChange(healthySince, evidence))) return true;
  const totals = reports.flatMap(({ counters }) => counters?.since ?? []);
  return signalsIn(totals)
    .filter(isResponsesOrOutcomes)
    .some((signal) => isOutage(sumWork(signal, totals)));
}

/** Returns the totals of the holders with the whole change that began to count under an earlier leader. */
const listMissedTotals = (reported: readonly ReportedWork[], evidence: Evidence): readonly Counters[] =>
  reported
    .filter(({ process }) => process.role === 'holder' && !isPending(process))
    .filter(({ process }) => isBeforeLeaderChange(process.roleSince, evidence))
    .flatMap(({ report }) => report.counters?.since ?? []);

const isBeforeLeaderChange = (time: number, { leaderChangedAt }: Evidence): boolean =>
  leaderChangedAt !== undefined && time < leaderChangedAt;

function pairReports(processes: readonly ObservedProcess[], { lastReports }: Ledger): readonly ReportPair[] {
  return processes.map((process) => {
    // The key includes the role, because a process resets its counters when its role changes.
    const key = process.role + processKeyOf(process);
    const previous = lastReports.get(key);
    return { process, key, previous, current: chooseReport(process, previous) };
  });
}

/** Returns the report to count, or undefined if the process measures nothing or no longer has the change. */
function chooseReport(process: ObservedProcess, previous: HealthReport | undefined): HealthReport | undefined {
  const report = reportOf(process);
  if (!report?.counters || hasDropped(process)) return undefined;
  // If the node with the newest report fails, another node may supply an older one. Counters must not go back.
  return previous && previous.at > report.at ? previous : report;
}

function collectLastReports(pairs: readonly ReportPair[]): Ledger['lastReports'] {
  const lastReports = new Map<string, HealthReport>();
  for (const { key, previous, current } of pairs) {
    // An agent sends no counters while it cannot read the metrics, and then continues from its previous totals. So the
    // previous report is kept, or that work would be counted twice.
    const report = current ?? previous;
    if (report) lastReports.set(key, report);
  }
  return lastReports;
}

function toSample(reported: ReportedWork, firstWorkTimes: FirstWorkTimes): Sample {
  const { process, report, work, isAcrossLoad } = reported;
  return {
    instance: process.instance,
    group: process.group,
    // Until its agent gives it the change, a service works without it, as a control does.
    isHolder: process.role === 'holder' && !runsOldValues(process),
    isPending: isPending(process) || isAcrossLoad,
    isWarmingUp: isWarmingUp(reported, firstWorkTimes),
    before: report.counters?.before ?? noCounters,
    work,
  };
}

/** Returns the work between the two reports, or undefined if the process takes no part in this step. */
function findNewWork({ process, previous, current }: ReportPair, evidence: Evidence): ReportedWork | undefined {
  if (!current) return undefined;
  const totals = current.counters?.since ?? noCounters;
  // A new leader starts from the current totals. Counting from zero would dilute a new failure with old successes.
  const initialTotals = isBeforeLeaderChange(process.roleSince, evidence) ? totals : noCounters;
  const work = subtract(totals, previous?.counters?.since ?? initialTotals);
  // A process that is no longer live takes part only if its last report has work that was not counted yet.
  if (!isLive(process, evidence.now) && work.seconds === 0) return undefined;
  return { process, report: current, work, isAcrossLoad: spansLoad(process, previous?.at ?? process.roleSince) };
}
