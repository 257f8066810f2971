// Turns a rollout's totals into one row for each app and signal, and labels the rows that stand out. These labels only
// inform the user. The halting rule, in ../rule, decides whether a stage waits or halts.
import type { Account } from '../rule/account.rules';
import { baselineOf, hasBaseline, minSampleSize } from '../rule/baseline.rules';
import { signalsIn, sumWork } from '../rule/work.rules';
import type { Count } from '../rule/counters.rules';
import { findBlindSpots } from '../rule/coverage.rules';
import { groupBy } from '../rule/evidence.rules';
import { isSuspicious } from '../rule/failures.rules';
import type { AppProgress, Progress } from '../rule/progress.rules';
import { countsFailures, kindOf, signalRules } from '../rule/signals.rules';
import type { SignalKind, SignalBaseline, Work } from '../rule/signals.rules';
import type { Tally } from './tally.rules';

/**
 * - `worse`: the holders do badly, and the controls do not.
 * - `failing-anyway`: the holders do badly, but so do the controls, or so did the app before the rollout.
 * - `ignored`: the change request ignores the signal.
 */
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
const frequentFailureShare = 0.1;
/** The other instances fail too if their level is at least this part of the holders'. */
const similarLevel = 0.5;

export const isAlarming = ({ finding }: Row): boolean => finding === 'worse' || finding === 'failing-anyway';

/** Returns the share of bad events. For latency, `bad` is the total time, so this is the mean. */
export const shareOf = ({ all, bad }: Count): number => (all > 0 ? bad / all : 0);

/** Returns the rows in order of importance: findings, then the main signal of each app, then the others. */
export function toRows(tally: Tally, rollout: Progress, accounts: readonly Account[]): readonly Row<Work>[] {
  const accountsByApp = groupBy(accounts, ({ app }) => app);
  const ranked = tally.apps.flatMap((totals) => {
    const app = rollout.apps.find((other) => other.app === totals.app);
    if (!app) return [];
    const appAccounts = accountsByApp.get(app.app) ?? [];
    const { hasStoppedWorking } = findBlindSpots({ rollout, app }, appAccounts);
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
  return ranked
    .sort(
      (a, b) => urgencyOf(b.row) - urgencyOf(a.row) || a.position - b.position || Number(b.isRead) - Number(a.isRead),
    )
    .slice(0, maxRows)
    .map(({ row }) => row);
}

function urgencyOf({ finding }: Row): number {
  if (finding === 'worse') return 2;
  return finding === 'failing-anyway' ? 1 : 0;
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
  // If the halting rule has found a failure, only the counts since its start (the episode) are compared.
  const suspicious = accounts.filter((account) => account.signal === signal).find((it) => isSuspicious(it, rollout));
  if (suspicious) return labelRegression(suspicious.episode);
  // The rule takes several reports to react, so the totals can show a failure first.
  if (missesRequirement(row, app)) return labelRegression(row);
  return labelExistingFailure(row);
}

const isSimilarlyBad = (other: Count, holders: Count): boolean =>
  other.all > 0 && shareOf(other) >= similarLevel * shareOf(holders);

/** Labels holders that do worse than their baseline. */
const labelRegression = (counts: Pick<Row, 'with' | 'without'>): Finding =>
  isSimilarlyBad(counts.without, counts.with) ? 'failing-anyway' : 'worse';

/** The halting rule tolerates frequent failures if the baseline has them too, but the user should still see them. */
function labelExistingFailure({ signal, with: holders, without: controls, before }: Row): Finding | undefined {
  const failsOften = holders.bad >= minExcessFailures && shareOf(holders) >= frequentFailureShare;
  if (!countsFailures(signal) || !failsOften) return undefined;
  if (isSimilarlyBad(controls, holders)) return 'failing-anyway';
  if (!isSimilarlyBad(before, holders)) return undefined;
  // The app was failing before. If the controls no longer are, the change is the remaining suspect.
  const haveControlsRecovered = controls.all >= minSampleSize;
  return haveControlsRecovered ? 'worse' : 'failing-anyway';
}

/** Refusals and latency can only be judged against a baseline, which an app that has just started does not have. */
const lacksBaseline = ({ signal, before }: Row, app: AppProgress): boolean =>
  !countsFailures(signal) && !hasBaseline(signal, before, app);

/** The controls stand in for a missing baseline. */
export const baselineOfRow = (row: Row<Work>, app: AppProgress): SignalBaseline =>
  baselineOf(row.signal, lacksBaseline(row, app) ? row.without : row.before, app);

function missesRequirement(row: Row<Work>, app: AppProgress): boolean {
  const { signal, with: work } = row;
  const { isFast, score } = signalRules[kindOf(signal)];
  // A slow signal often fails by chance, so it is left to the halting rule, unless that has no baseline to judge it by.
  const isLeftToRule = !isFast && !lacksBaseline(row, app);
  if (isLeftToRule || work.all < minSampleSize) return false;
  const { required, achieved } = score(work, baselineOfRow(row, app));
  // The score of latency is in milliseconds, and already includes a wide margin.
  return signal === 'latency' ? achieved < required : required - achieved >= minExcessFailures;
}
