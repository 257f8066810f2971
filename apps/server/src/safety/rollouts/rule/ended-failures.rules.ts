// Finds out that a failure with another cause is over, so that it no longer excuses the change. Such a failure is in
// the baseline if it happened in the ten minutes before the rollout, and in the holders' debt if they went through it
// while they waited for a restart. The proof is a streak of good work without the change, or a recovery that change
// health has confirmed, which also works for a stage without controls.
import { addCounts, type Count, type Counters, noCount } from '../../instances/counters.rules';
import {
  earlierShareOf,
  healthyShare,
  minSampleSize,
  wasAppHealthy,
  wasFailingBefore,
} from '../../judging/baseline.rules';
import type { Sample } from '../../judging/debt.rules';
import { hasMostlyFailed } from '../../judging/failures.rules';
import { countedPeriods } from '../../judging/report-periods.rules';
import type { Scorecard } from '../../judging/scorecard.rules';
import { isFailureSignal } from '../../judging/signals.rules';
import { minAvoidedFailures } from '../../judging/streak.rules';
import type { AppBaseline } from '../../judging/trial.rules';
import { sumWork } from '../../judging/work.rules';
import type { AppWork } from '../../turns/rule/gate.rules';
import type { RolloutAppView } from './evidence.rules';

export interface WorkWithoutChange {
  /** The latest work of the controls and pending holders, as far back as it is healthy. Set for the whole app. */
  readonly goodStreak?: Count;
}

/** Returns whether the app has recovered from a failure that may be in the baseline, and has not failed again. */
export const hasRecentlyRecovered = ({ recoveredAt = 0, trouble }: AppWork, rolloutStartedAt: number): boolean =>
  recoveredAt > rolloutStartedAt - countedPeriods.beforeMs && trouble?.state !== 'worse';

/** Adds the samples of one step. A warm-up may fail for its own reasons, so it is left out. */
export function extendGoodStreak(signal: string, samples: readonly Sample[], previous = noCount): Count {
  const withoutChange = samples.filter(({ isHolder, isPending }) => !isHolder || isPending);
  const work = sumWork(
    signal,
    withoutChange.filter(({ isWarmingUp }) => !isWarmingUp).map((sample) => sample.work),
  );
  const streak = addCounts(previous, work);
  const isHealthy = streak.bad < healthyShare * streak.all && !hasMostlyFailed(work);
  return isHealthy ? streak : noCount;
}

/**
 * Replaces the app's earlier failure share with that of a streak that is too long to be chance. The app then counts as
 * healthy, which also caps each process's own earlier share: see `baselineOf`.
 */
export function withoutEndedFailures(
  baseline: AppBaseline,
  scorecards: readonly (Scorecard & WorkWithoutChange)[],
  { hasRecovered }: Pick<RolloutAppView, 'hasRecovered'>,
): AppBaseline['earlierShares'] {
  let shares = baseline.earlierShares;
  for (const { signal, before, goodStreak = noCount } of scorecards) {
    if (!isFailureSignal(signal) || wasAppHealthy(signal, baseline)) continue;
    const avoidedFailures = goodStreak.all * earlierShareOf(signal, before, baseline);
    if (avoidedFailures >= minAvoidedFailures) shares = { ...shares, [signal]: goodStreak.bad / goodStreak.all };
    // The recovery does not say how much fails normally, so it replaces only a share that would excuse an outage.
    else if (hasRecovered && wasFailingBefore(signal, before, baseline)) shares = { ...shares, [signal]: 0 };
  }
  return shares;
}

/**
 * Cancels the debt of an ended failure when the holders first work with the whole change. Its counts and its onset
 * would otherwise delay the halt. Takes the scorecards of one app from before the step, and the counters of that work.
 */
export function withoutEndedDebts<Card extends Scorecard & WorkWithoutChange & { readonly withChange?: Count }>(
  scorecards: readonly Card[],
  workWithChange: readonly Counters[],
): readonly Card[] {
  const endedSignals = scorecards
    .filter(({ goodStreak = noCount }) => goodStreak.all >= minSampleSize)
    .filter(({ signal, withChange }) => withChange?.all === 0 && sumWork(signal, workWithChange).all > 0)
    .map(({ signal }) => signal);
  return scorecards.map((scorecard) =>
    endedSignals.includes(scorecard.signal)
      ? { ...scorecard, holders: { ...scorecard.holders, debt: scorecard.warmUpDebt }, episode: undefined }
      : scorecard,
  );
}
