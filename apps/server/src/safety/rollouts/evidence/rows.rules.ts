// Turns a rollout's totals into the rows of its evidence: one for each app and signal. The inputs:
// - The tally has the total counts that each app has reported (tally.rules.ts).
// - `Progress` is the rollout's stored state, and `AppProgress` that of one app (../rule/progress.rules.ts).
// - Scorecards are the halting rule's state: one for each signal of an app, or of a part of it such as a zone
//   (../../judging/scorecard.rules.ts).
import { groupBy } from '../../../common/group-by';
import { isSuspicious } from '../../judging/failures.rules';
import type { Scorecard } from '../../judging/scorecard.rules';
import { kindOf, type SignalKind, type Work } from '../../judging/signals.rules';
import { signalsIn, sumWork } from '../../judging/work.rules';
import { findBlindSpots } from '../rule/coverage.rules';
import type { AppProgress, Progress } from '../rule/progress.rules';
import { findingOf, type Row } from './findings.rules';
import type { AppTally, Tally } from './tally.rules';

interface RankedRow {
  readonly row: Row<Work>;
  /** The index among the rows of its app, in `kindOrder`. The first is the app's main signal. */
  readonly indexInApp: number;
  readonly hasAppReadChange: boolean;
}

const maxRows = 100;
/** The signals that best describe an app's work come first. */
const kindOrder: readonly SignalKind[] = ['responses', 'outcomes', 'latency', 'refusals', 'calls', 'probes', 'stalls'];

/** Returns the rows in order of importance: findings, then the main signal of each app, then the others. */
export function toRows(tally: Tally, rollout: Progress, scorecards: readonly Scorecard[]): readonly Row<Work>[] {
  const scorecardsByApp = groupBy(scorecards, ({ app }) => app);
  const ranked = tally.apps.flatMap((totals) => {
    const app = rollout.apps.find((other) => other.app === totals.app);
    if (!app) return [];
    const rows = toAppRows(totals, rollout, app, scorecardsByApp.get(app.app) ?? []);
    return rows.map((row, indexInApp) => ({ row, indexInApp, hasAppReadChange: app.isRead === true }));
  });
  return ranked
    .sort(byImportance)
    .slice(0, maxRows)
    .map(({ row }) => row);
}

/** Returns a labeled row for each signal that has data, in `kindOrder`. */
function toAppRows(
  totals: AppTally,
  rollout: Progress,
  app: AppProgress,
  scorecards: readonly Scorecard[],
): readonly Row<Work>[] {
  const { hasStoppedWorking } = findBlindSpots({ rollout, app }, scorecards);
  const suspicious = scorecards.filter((scorecard) => isSuspicious(scorecard, { trial: rollout, app }));
  return signalsIn([totals.with, totals.without])
    .toSorted(byKindOrder)
    .map((signal) => toUnlabeledRow(totals, signal))
    .filter(hasData)
    .map((row) => {
      // An episode has the counts since the suspected failure began.
      const episode = suspicious.find(({ signal }) => signal === row.signal)?.episode;
      return { ...row, finding: findingOf(row, rollout, app, episode), inFailure: episode?.with, hasStoppedWorking };
    });
}

const toUnlabeledRow = (totals: AppTally, signal: string): Row<Work> => ({
  app: totals.app,
  signal,
  with: sumWork(signal, [totals.with]),
  without: sumWork(signal, [totals.without]),
  before: sumWork(signal, [totals.before]),
});

const hasData = (row: Row): boolean => row.with.all + row.without.all + row.before.all > 0;

const byKindOrder = (a: string, b: string): number => kindOrder.indexOf(kindOf(a)) - kindOrder.indexOf(kindOf(b));

function byImportance(a: RankedRow, b: RankedRow): number {
  const urgentFirst = urgencyOf(b.row) - urgencyOf(a.row);
  const mainSignalsFirst = a.indexInApp - b.indexInApp;
  const readersFirst = Number(b.hasAppReadChange) - Number(a.hasAppReadChange);
  return urgentFirst || mainSignalsFirst || readersFirst;
}

function urgencyOf({ finding }: Row): number {
  if (finding === 'worse') return 2;
  return finding === 'failing-anyway' ? 1 : 0;
}
