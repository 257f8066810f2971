import { holderCountAt, waitsForLastStage } from '../rule/cuts.rules';
import type { AppProgress, Progress } from '../rule/progress.rules';

/** Returns how many of the instances at the start of the stage never got the change. */
export function countSpared({ apps, percent }: Pick<Progress, 'apps' | 'percent'>): number {
  return apps.reduce((sum, app) => sum + countSparedInApp(app, percent), 0);
}

function countSparedInApp(app: AppProgress, percent: number): number {
  // An instance is ineligible if its client does not take part in rollouts, such as one that polls.
  const { size: eligibleCount = 0, bystanders: ineligibleCount = 0, picked } = app;
  // A holder that shut down or was replaced has a successor in this list, and both would count for the same slot.
  const recordedHolders = picked.filter(({ leftAt, isReplaced }) => leftAt === undefined && !isReplaced);
  // An app with one instance has no holder before the last stage.
  const plannedCount = waitsForLastStage(app) ? 0 : holderCountAt(eligibleCount, percent);
  // Either can be too low: a large app records only a sample, and an app with zones gets extra holders.
  const holderCount = Math.max(recordedHolders.length, plannedCount);
  return ineligibleCount + Math.max(0, eligibleCount - holderCount);
}
