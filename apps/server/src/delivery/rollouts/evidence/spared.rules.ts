import { holderCountAt, waitsForLastStage } from '../rule/cuts.rules';
import type { AppProgress, Progress } from '../rule/progress.rules';

/** Estimates how many of the instances at the start of the stage never got the change. */
export function countSpared({ apps, percent }: Pick<Progress, 'apps' | 'percent'>): number {
  return apps.reduce((sum, app) => sum + countSparedInApp(app, percent), 0);
}

function countSparedInApp(app: AppProgress, percent: number): number {
  // An instance is ineligible if its client does not take part in rollouts, such as one that polls.
  const { size: eligibleCount = 0, bystanders: ineligibleCount = 0 } = app;
  // The exact number of holders is not stored, so this takes the larger of two lower bounds.
  const holderCount = Math.max(countPlannedHolders(app, percent), countRecordedHolders(app));
  return ineligibleCount + Math.max(0, eligibleCount - holderCount);
}

/** Returns the stage's share of the app. It misses the extra holders that were picked to cover each availability zone. */
function countPlannedHolders(app: AppProgress, percent: number): number {
  // An app with one instance has no holder before the last stage.
  return waitsForLastStage(app) ? 0 : holderCountAt(app.size ?? 0, percent);
}

/**
 * Counts the holders that are recorded by name, which in a large app are only a sample. It skips those that have shut
 * down or were replaced after a crash, because their successors are usually recorded too.
 */
function countRecordedHolders({ picked }: AppProgress): number {
  return picked.filter(({ leftAt, isReplaced }) => leftAt === undefined && !isReplaced).length;
}
