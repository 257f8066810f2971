import { holderCountAt, waitsForLastStage } from '../rule/cuts.rules';
import type { AppProgress, Progress } from '../rule/progress.rules';

/** Returns how many of the instances at the start of the stage never got the change. */
export function countSpared({ apps, percent }: Pick<Progress, 'apps' | 'percent'>): number {
  return apps.reduce((sum, app) => sum + countSparedInApp(app, percent), 0);
}

function countSparedInApp(app: AppProgress, percent: number): number {
  const { size: eligibleCount = 0, bystanders: ineligibleCount = 0, picked } = app;
  const recordedHolders = picked.filter(({ leftAt, isReplaced }) => leftAt === undefined && !isReplaced);
  // Only a sample of a large app's holders is recorded, so their number has to come from the stage's percentage.
  const plannedCount = waitsForLastStage(app) ? 0 : holderCountAt(eligibleCount, percent);
  const holderCount = Math.max(recordedHolders.length, plannedCount);
  return ineligibleCount + Math.max(0, eligibleCount - holderCount);
}
