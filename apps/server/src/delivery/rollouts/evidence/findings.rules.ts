// Turns the tally into one row for each app and signal, and marks the rows that stand out. Findings only inform the
// user: the rule alone decides whether a stage waits or halts.
import type { Account } from '../rule/account.rules';
import { minEarlierCount, signalsIn, sumWork, usualOf } from '../rule/baseline.rules';
import type { Count } from '../rule/counters.rules';
import { findBlindSpots } from '../rule/coverage.rules';
import { groupBy } from '../rule/evidence.rules';
import { isSuspicious } from '../rule/failures.rules';
import type { AppProgress, Progress } from '../rule/progress.rules';
import { kindOf, signalRules } from '../rule/signals.rules';
import type { SignalKind, Usual, Work } from '../rule/signals.rules';
import type { Tally } from './tally.rules';

export const findings = ['worse', 'failing-anyway', 'ignored'] as const;
export type Finding = (typeof findings)[number];

export interface Row<Counts extends Count = Count> {
  readonly app: string;
  readonly signal: string;
  readonly with: Counts;
  readonly without: Counts;
  readonly before: Counts;
  readonly finding?: Finding | undefined;
  /** Whether the app's holders have stopped getting work, which the totals do not show. */
  readonly hasStoppedWorking?: boolean | undefined;
}

const maxRows = 100;
/** The signals that best describe an app's work come first. */
const kindOrder: readonly SignalKind[] = ['responses', 'outcomes', 'latency', 'refusals', 'calls', 'probes', 'stalls'];
/** One or two failures too many are chance. */
const minExcessFailures = 3;
const failingShare = 0.1;
/** The other instances fail too if their level is at least this part of the holders'. */
const similarLevel = 0.5;

export const isAlarming = ({ finding }: Row): boolean => finding === 'worse' || finding === 'failing-anyway';

export const shareOf = ({ all, bad }: Count): number => (all > 0 ? bad / all : 0);

/** The rule tolerates the failures that are usual for an app, however many. They still must not look like good work. */
const failsOften = (signal: string, count: Count): boolean =>
  signal !== 'latency' && signal !== 'refusals' && count.bad >= minExcessFailures && shareOf(count) >= failingShare;

/** Returns the rows in order of importance: findings, then the main signal of each app, then the others. */
export function toRows(tally: Tally, rollout: Progress, accounts: readonly Account[]): readonly Row<Work>[] {
  const accountsByApp = groupBy(accounts, ({ app }) => app);
  const ranked = tally.apps.flatMap((totals) => {
    const app = rollout.apps.find((other) => other.app === totals.app);
    if (!app) return [];
    const appAccounts = accountsByApp.get(app.app) ?? [];
    const { hasStoppedWorking } = findBlindSpots({ rollout, app, processes: [], now: tally.at }, appAccounts);
    return signalsIn([totals.with, totals.without])
      .toSorted((a, b) => kindOrder.indexOf(kindOf(a)) - kindOrder.indexOf(kindOf(b)))
      .map((signal) => ({
        app: app.app,
        signal,
        with: sumWork(signal, [totals.with]),
        without: sumWork(signal, [totals.without]),
        before: sumWork(signal, [totals.before]),
      }))
      .filter((row) => row.with.all + row.without.all + row.before.all > 0)
      .map((row) => ({ ...row, finding: findingOf(row, rollout, app, appAccounts), hasStoppedWorking }))
      .map((row, position) => ({ row, position, isRead: app.isRead === true }));
  });
  const urgencyOf = (row: Row): number => Number(isAlarming(row)) + Number(row.finding === 'worse');
  return ranked
    .sort(
      (a, b) => urgencyOf(b.row) - urgencyOf(a.row) || a.position - b.position || Number(b.isRead) - Number(a.isRead),
    )
    .slice(0, maxRows)
    .map(({ row }) => row);
}

function findingOf(
  row: Row<Work>,
  rollout: Progress,
  app: AppProgress,
  accounts: readonly Account[],
): Finding | undefined {
  const { signal } = row;
  if (rollout.ignore.some((ignored) => ignored === kindOf(signal))) return 'ignored';
  if (!app.isRead) return undefined;
  const suspicious = accounts.filter((account) => account.signal === signal).find((it) => isSuspicious(it, rollout));
  const period = suspicious?.episode ?? row;
  const isSimilar = (other: Count): boolean => other.all > 0 && shareOf(other) >= similarLevel * shareOf(period.with);
  if (suspicious || fallsShort(row, app)) return isSimilar(period.without) ? 'failing-anyway' : 'worse';
  if (!failsOften(signal, row.with) || ![row.without, row.before].some(isSimilar)) return undefined;
  const haveControlsRecovered = row.without.all >= minEarlierCount && !isSimilar(row.without);
  return haveControlsRecovered ? 'worse' : 'failing-anyway';
}

/** Refusals and latency have no fixed limit, and an app that has just started has no past to compare with. */
const lacksBaseline = ({ signal, before }: Row<Work>, app: AppProgress): boolean =>
  (signal === 'latency' || signal === 'refusals') && usualOf(signal, before, app).goodRate === undefined;

/** The controls stand in for a missing baseline. */
export const usualOfRow = (row: Row<Work>, app: AppProgress): Usual =>
  usualOf(row.signal, lacksBaseline(row, app) ? row.without : row.before, app);

/** A debt takes time to grow, so the totals can show a failure before the rule suspects one. */
function fallsShort(row: Row<Work>, app: AppProgress): boolean {
  const { signal, with: work } = row;
  const { isFast, score } = signalRules[kindOf(signal)];
  if (!isFast && !lacksBaseline(row, app)) return false;
  const { required, achieved } = score(work, usualOfRow(row, app));
  return work.all >= minEarlierCount && required - achieved >= minExcessFailures;
}
