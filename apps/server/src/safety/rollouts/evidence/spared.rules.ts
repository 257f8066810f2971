// Counts the instances that a halted rollout has spared, for its result. A holder is an instance that got the change.
import { holderCountAt, waitsForLastStage } from '../rule/cuts.rules';
import type { AppProgress, Progress } from '../rule/progress.rules';

/** Estimates how many of the instances at the start of the stage never got the change. */
export function countSpared({ apps, percent }: Pick<Progress, 'apps' | 'percent'>): number {
  return apps.reduce((sum, app) => sum + countSparedInApp(app, percent), 0);
}

/** `percent` is the share of the instances that the halted stage was to reach. */
function countSparedInApp(app: AppProgress, percent: number): number {
  // Both counts are from the start of the stage. An instance is ineligible if its client does not take part in
  // rollouts, such as one that polls.
  const { size: eligibleCount = 0, bystanders: ineligibleCount = 0 } = app;
  // `picked` names the holders, but only a sample of them in a large app, so the planned number is a lower bound. It
  // can also name both a holder and its replacement, in which case too few instances count as spared.
  const holderCount = Math.max(countPlannedHolders(app, percent), app.picked.length);
  return ineligibleCount + Math.max(0, eligibleCount - holderCount);
}

/** Returns the stage's share of the app. It misses the extra holders that were picked to cover each availability zone. */
function countPlannedHolders(app: AppProgress, percent: number): number {
  // An app with one instance has no holder before the last stage.
  return waitsForLastStage(app) ? 0 : holderCountAt(app.size ?? 0, percent);
}
