// Turns the reports of a rollout into accounts. The leader keeps the ledger in memory, so a step writes no log entry.
import { inheritAccount, openAccount, stepAccount } from './account.rules';
import type { Account, AccountStep } from './account.rules';
import { signalsIn } from './baseline.rules';
import { groupsOf } from './comparison.rules';
import { countersOf, noCounters, workInStep } from './counters.rules';
import type { Sample } from './debt.rules';
import { groupBy, hasDropped, hasReadChange, isLive, processKeyOf, reportOf } from './evidence.rules';
import type { Evidence, HealthReport, ObservedProcess } from './evidence.rules';
import type { AppProgress, Progress } from './progress.rules';
import { reportIntervalOf } from './signals.rules';

export interface Ledger {
  readonly steppedAt: number;
  readonly stage: number;
  readonly accounts: readonly Account[];
  /** The last report of each process that the accounts include. */
  readonly counted: ReadonlyMap<string, HealthReport>;
}

/** Starts with the failures that are in the log, so that a change of leader loses no halt. */
export const openLedger = ({ stage, apps }: Progress, now: number): Ledger => ({
  steppedAt: now,
  stage,
  accounts: apps.flatMap(({ app, failingSince = {}, failingGroups }) =>
    Object.entries(failingSince).map(([signal, since]) =>
      inheritAccount({ app, group: failingGroups?.[signal] ?? '', signal }, since),
    ),
  ),
  counted: new Map(),
});

/** Returns the same ledger if no step is due, or if reports may be missing. */
export function stepLedger(
  ledger: Ledger,
  rollout: Progress,
  { now, processes, gap, takenOverAt = -Infinity }: Evidence,
): Ledger {
  const intervalMs = reportIntervalOf(rollout);
  if (gap !== null || now - ledger.steppedAt < intervalMs) return ledger;
  // After a gap, a single step must not be enough to halt.
  const seconds = Math.min(now - ledger.steppedAt, 2 * intervalMs) / 1_000;
  const counted = new Map<string, HealthReport>();

  const takeSample = (process: ObservedProcess): Sample | undefined => {
    const report = reportOf(process);
    const counters = report && countersOf(report);
    const key = process.role + processKeyOf(process);
    const previous = ledger.counted.get(key);
    // An agent sends no counters while it cannot read the metrics, and then continues from the same totals.
    if (previous) counted.set(key, previous);
    if (!counters || hasDropped(process)) return undefined;
    // When a node fails, an older report from another node can take the place of the last one.
    const latest = previous && previous.at > report.at ? previous : report;
    counted.set(key, latest);
    // A long good past under an earlier leader would hide a failure in the first step of this one.
    const initial = process.roleSince < takenOverAt ? counters.since : noCounters;
    const work = workInStep(latest, previous?.counters?.since ?? initial, seconds);
    const hasNewWork = latest.counters !== undefined && work.seconds > 0;
    if (!isLive(process, now) && !hasNewWork) return undefined;
    const { instance, group, role } = process;
    return { instance, group, isHolder: role === 'holder', before: counters.before, work };
  };

  const processesByApp = groupBy(processes, ({ app }) => app);
  const accountsByApp = groupBy(ledger.accounts, ({ app }) => app);
  const accounts = rollout.apps.flatMap((app) => {
    const own = processesByApp.get(app.app) ?? [];
    const samples = own.map(takeSample).filter((sample) => sample !== undefined);
    const step = {
      now,
      seconds,
      isWidened: rollout.stage !== ledger.stage && app.size !== 1,
      hasMissedStart: takenOverAt > rollout.stageEndsAt - rollout.stageMs,
      isRead: app.isRead || own.some(hasReadChange),
    };
    return stepApp(app, accountsByApp.get(app.app) ?? [], samples, step);
  });
  return { steppedAt: now, stage: rollout.stage, accounts, counted };
}

/** Steps the accounts of the whole app, and of each of its groups. */
function stepApp(
  app: AppProgress,
  accounts: readonly Account[],
  allSamples: readonly Sample[],
  { now, seconds, isWidened, hasMissedStart, isRead }: Omit<AccountStep, 'baseline' | 'holders' | 'controls'>,
): readonly Account[] {
  const samples = allSamples.filter(({ instance }) => instance !== app.outlier);
  const signals = signalsIn(
    samples.map(({ work }) => work),
    accounts.map(({ signal }) => signal),
  );
  // A group with a debt stays, even if the change has driven its holders away.
  const indebted = accounts.filter(({ episode }) => episode).map(({ group }) => group);
  const groups = new Set(['', ...groupsOf(samples).map(([group]) => group), ...indebted]);
  const next: Account[] = [];
  for (const group of groups) {
    const members = group === '' ? samples : samples.filter((sample) => sample.group === group);
    const holders = members.filter(({ isHolder }) => isHolder);
    const controls = members.filter(({ isHolder }) => !isHolder);
    const step = { now, seconds, isWidened, hasMissedStart, isRead, baseline: app, holders, controls };
    for (const signal of signals) {
      const known = accounts.find((account) => account.group === group && account.signal === signal);
      next.push(stepAccount(known ? withoutOutlier(known, app) : openAccount({ app: app.app, group, signal }), step));
    }
  }
  return next;
}

/** Once the suspect is the app's outlier, only the debt of the other holders remains. */
function withoutOutlier(account: Account, { outlier }: AppProgress): Account {
  const suspect = account.episode?.suspect;
  if (!suspect || suspect.instance !== outlier) return account;
  return { ...account, holders: { ...account.holders, debt: suspect.peers.debt }, episode: undefined };
}
