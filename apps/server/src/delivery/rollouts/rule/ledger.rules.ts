// The ledger holds the accounts of a rollout. An account tracks how far the holders and the controls of one app or group
// have fallen short in one signal: their debts. Once per report interval, a step adds the work from the new health
// reports to all accounts. The ledger is in the leader's memory, so a step writes no log entry.
import { inheritAccount, openAccount, stepAccount } from './account.rules';
import type { Account, AccountStep } from './account.rules';
import { signalsIn } from './work.rules';
import { groupsOf, wholeApp } from './comparison.rules';
import { countersOf, isLegacyReport, noCounters, workInStep } from './counters.rules';
import type { Sample } from './debt.rules';
import { groupBy, hasDropped, hasReadChange, isLive, processKeyOf, reportOf } from './evidence.rules';
import type { Evidence, HealthReport, ObservedProcess } from './evidence.rules';
import type { AppProgress, Progress } from './progress.rules';
import { reportIntervalOf } from './signals.rules';

export interface Ledger {
  readonly steppedAt: number;
  readonly stage: number;
  readonly accounts: readonly Account[];
  /** The last counted report of each process. Counters are cumulative, so the next step subtracts it. */
  readonly lastReports: ReadonlyMap<string, HealthReport>;
}

/** Starts with the failures that are in the log, so that a change of leader loses no halt. */
export const openLedger = ({ stage, apps }: Progress, now: number): Ledger => ({
  steppedAt: now,
  stage,
  accounts: apps.flatMap(({ app, failingSince = {}, failingGroups }) =>
    Object.entries(failingSince).map(([signal, time]) =>
      inheritAccount({ app, group: failingGroups?.[signal] ?? wholeApp, signal }, time),
    ),
  ),
  lastReports: new Map(),
});

/** Returns the same ledger if no step is due, or if reports may be missing. */
export function stepLedger(ledger: Ledger, rollout: Progress, evidence: Evidence): Ledger {
  const { now, processes } = evidence;
  const intervalMs = reportIntervalOf(rollout);
  const mayMissReports = evidence.gap !== null;
  if (mayMissReports || now - ledger.steppedAt < intervalMs) return ledger;

  // The length is capped, so that a single step after a long interruption cannot add enough debt to halt.
  const seconds = Math.min(now - ledger.steppedAt, 2 * intervalMs) / 1_000;
  const stageStartedAt = rollout.stageEndsAt - rollout.stageMs;
  const hasMissedStart = isBeforeLeaderChange(stageStartedAt, evidence);
  const processesByApp = groupBy(processes, ({ app }) => app);
  const accountsByApp = groupBy(ledger.accounts, ({ app }) => app);
  const lastReports = new Map<string, HealthReport>();
  const accounts: Account[] = [];

  for (const app of rollout.apps) {
    const appProcesses = processesByApp.get(app.app) ?? [];
    const samples: Sample[] = [];
    for (const process of appProcesses) {
      // A process starts its counters again when its role changes.
      const key = process.role + processKeyOf(process);
      const previous = ledger.lastReports.get(key);
      const report = chooseReport(process, previous);
      // An agent sends no counters while it cannot read the metrics, and then continues from the previous totals.
      const lastReport = report ?? previous;
      if (lastReport) lastReports.set(key, lastReport);
      const sample = report && toSample(process, { report, previous, seconds }, evidence);
      if (sample) samples.push(sample);
    }
    // A new stage adds holders, except to an app with one instance.
    const isWidened = rollout.stage !== ledger.stage && app.size !== 1;
    const isRead = app.isRead || appProcesses.some(hasReadChange);
    const step = { now, seconds, isWidened, hasMissedStart, isRead };
    accounts.push(...stepApp(app, accountsByApp.get(app.app) ?? [], samples, step));
  }
  return { steppedAt: now, stage: rollout.stage, accounts, lastReports };
}

const isBeforeLeaderChange = (time: number, { leaderChangedAt }: Evidence): boolean =>
  leaderChangedAt !== undefined && time < leaderChangedAt;

/** Returns the report to count, or undefined if the process sends no counters or has dropped the candidate. */
function chooseReport(process: ObservedProcess, previous: HealthReport | undefined): HealthReport | undefined {
  const report = reportOf(process);
  if (!report || !countersOf(report) || hasDropped(process)) return undefined;
  // If the node with the newest report fails, another node may supply an older one. Counters must not go back.
  return previous && previous.at > report.at ? previous : report;
}

interface ReportedStep {
  readonly report: HealthReport;
  readonly previous: HealthReport | undefined;
  readonly seconds: number;
}

/** Returns the work between the two reports. A process that has gone counts until its last report is used up. */
function toSample(
  process: ObservedProcess,
  { report, previous, seconds }: ReportedStep,
  evidence: Evidence,
): Sample | undefined {
  const counters = countersOf(report);
  if (!counters) return undefined;
  // A new leader starts from the current totals. Counting from zero would dilute a new failure with old successes.
  const initialTotals = isBeforeLeaderChange(process.roleSince, evidence) ? counters.since : noCounters;
  const previousTotals = previous?.counters?.since ?? initialTotals;
  const work = workInStep(report, previousTotals, seconds);
  // A legacy report has a rate instead of totals, so it would yield the same work in every step.
  const hasNewWork = !isLegacyReport(report) && work.seconds > 0;
  if (!isLive(process, evidence.now) && !hasNewWork) return undefined;
  const { instance, group, role } = process;
  return { instance, group, isHolder: role === 'holder', before: counters.before, work };
}

/** Steps the accounts of the whole app, and of each of its groups. */
function stepApp(
  app: AppProgress,
  accounts: readonly Account[],
  allSamples: readonly Sample[],
  { now, seconds, isWidened, hasMissedStart, isRead }: Omit<AccountStep, 'baseline' | 'holders' | 'controls'>,
): readonly Account[] {
  // The outlier is the one instance of an app that was found to fail for its own reasons.
  const samples = allSamples.filter(({ instance }) => instance !== app.outlier);
  const signals = signalsIn(
    samples.map(({ work }) => work),
    accounts.map(({ signal }) => signal),
  );
  // A group with a debt keeps its accounts even without samples, because the change may have crashed its holders.
  const indebted = accounts.filter(({ holders }) => holders.debt > 0).map(({ group }) => group);
  const groups = new Set([wholeApp, ...groupsOf(samples).map(([group]) => group), ...indebted]);
  const next: Account[] = [];
  for (const group of groups) {
    const members = group === wholeApp ? samples : samples.filter((sample) => sample.group === group);
    const holders = members.filter(({ isHolder }) => isHolder);
    const controls = members.filter(({ isHolder }) => !isHolder);
    const step = { now, seconds, isWidened, hasMissedStart, isRead, baseline: app, holders, controls };
    for (const signal of signals) {
      const known = accounts.find((account) => account.group === group && account.signal === signal);
      const account = known ? withoutOutlier(known, app) : openAccount({ app: app.app, group, signal });
      next.push(stepAccount(account, step));
    }
  }
  return next;
}

/** If the account's worst holder (its suspect) has become the outlier, this keeps only the debt of the other holders. */
function withoutOutlier(account: Account, { outlier }: AppProgress): Account {
  const suspect = account.episode?.suspect;
  if (!suspect || suspect.instance !== outlier) return account;
  return { ...account, holders: { ...account.holders, debt: suspect.peers.debt }, episode: undefined };
}
