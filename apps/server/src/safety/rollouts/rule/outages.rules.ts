// Holds a stage while nearly all requests or jobs of the holders (the processes that have the change) fail. The debts of
// ../../judging/scorecard.rules.ts cannot do that: they excuse what failed before the change, and skip ignored signals.
// An outage that they do not blame on the change halts nothing, but it never lets a stage pass either.
import { addCounts, type Count, noCount } from '../../instances/counters.rules';
import { minSampleSize } from '../../judging/baseline.rules';
import type { Sample } from '../../judging/debt.rules';
import { failsWithoutChange, isOutage, minOutageCount } from '../../judging/failures.rules';
import type { Scorecard } from '../../judging/scorecard.rules';
import { describeCounts } from '../../judging/signals.rules';
import { sumWork } from '../../judging/work.rules';
import { showSignal } from './hidden-outcomes.rules';
import type { AppProgress } from './progress.rules';

/** The work of an app's holders in one signal. An outage in either count holds the stage. */
export interface StageCounts {
  readonly total: Count;
  /** The last step, filled up to `minSampleSize` events with a proportional part of the earlier ones. */
  readonly latest: Count;
  /** Whether a holder has worked with the whole change in this stage. Pending holders count only until then. */
  readonly hasWholeChange?: boolean;
}

export interface Outage {
  readonly text: string;
  /** Whether the app fails without the change too. */
  readonly hasOtherCause: boolean;
}

const noStageCounts: StageCounts = { total: noCount, latest: noCount };

/** Adds the samples of one step. The good work of pending holders must not dilute an outage after their restart. */
export function addStageCounts(signal: string, samples: readonly Sample[], previous = noStageCounts): StageCounts {
  const sum = (own: readonly Sample[]): Count =>
    sumWork(
      signal,
      own.map(({ work }) => work),
    );
  const holders = samples.filter(({ isHolder }) => isHolder);
  const withWholeChange = sum(holders.filter(({ isPending }) => !isPending));
  if (!previous.hasWholeChange && withWholeChange.all === 0) return addWork(previous, sum(holders));
  return { ...addWork(previous.hasWholeChange ? previous : noStageCounts, withWholeChange), hasWholeChange: true };
}

function addWork({ total, latest }: StageCounts, work: Count): StageCounts {
  const missingCount = Math.max(0, minSampleSize - work.all);
  const keptShare = Math.min(1, missingCount / Math.max(1, latest.all));
  const kept = { all: latest.all * keptShare, bad: latest.bad * keptShare };
  return { total: addCounts(total, work), latest: addCounts(kept, work) };
}

/** Reports miss the last seconds before an exit, so a stage must end clearly below the share of an outage. */
const maxStageShare = 0.75;

const mayBeOutage = ({ all, bad }: Count): boolean => bad >= Math.max(minOutageCount, maxStageShare * all);

/**
 * A new leader has only the holders' totals since they got the change. It keeps those that would hold the stage, and no
 * others, because good work in earlier stages must not dilute an outage.
 */
export const inheritStageCounts = (total: Count): StageCounts =>
  mayBeOutage(total) ? { total, latest: noCount, hasWholeChange: true } : noStageCounts;

/** Takes the scorecards of one app. An app that has not read the change works without it. */
export function findOutage(
  app: AppProgress,
  scorecards: readonly (Scorecard & { readonly stageCounts?: StageCounts })[],
): Outage | undefined {
  if (!app.isRead) return undefined;
  for (const scorecard of scorecards) {
    const { total, latest } = scorecard.stageCounts ?? noStageCounts;
    const hasStageFailed = mayBeOutage(total);
    if (!hasStageFailed && !isOutage(latest)) continue;
    const counts = {
      with: hasStageFailed ? total : latest,
      without: scorecard.controls.total,
      before: scorecard.before,
    };
    const failures = `${app.app}: ${describeCounts(showSignal(scorecard.signal, app), counts)}.`;
    const hasOtherCause = failsWithoutChange(scorecard, app);
    const cause = hasOtherCause && isOutage(latest) ? ' The change does not end the failure.' : '';
    return { text: `${failures}${cause} No stage passes while most work fails.`, hasOtherCause };
  }
  return undefined;
}
