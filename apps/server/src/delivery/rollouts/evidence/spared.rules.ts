import { holderCountAt, waitsForLastStage } from '../rule/cuts.rules';
import type { AppProgress, Progress } from '../rule/progress.rules';

/** Estimates how many of the instances at the start of the stage never got the change. */
export function countSpared({ apps, percent }: Pick<Progress, 'apps' | 'percent'>): number {
  return apps.reduce((sum, app) => sum + countSparedInApp(app, percent), 0);
}

function countSparedInApp(app: AppProgress, percent: number): number {
  // An instance is ineligible if its client does not take part in rollouts, such as one that polls.
  const { size: eligibleCount = 0, bystanders: ineligibleCount = 0, picked } = app;
  // `picked` has both a departed holder and its replacement. The pair counts once.
  const recordedHolders = picked.filter(({ leftAt, isReplaced }) => leftAt === undefined && !isReplaced);
  // An app with one instance has no holder before the last stage.
  const plannedCount = waitsForLastStage(app) ? 0 : holderCountAt(eligibleCount, percent);
  // `recordedHolders` is too low in a large app, which records only a sample. `plannedCount` is too low if extra holders
  // were picked to cover each availability zone.
  const holderCount = Math.max(recordedHolders.length, plannedCount);
  return ineligibleCount + Math.max(0, eligibleCount - holderCount);
}
