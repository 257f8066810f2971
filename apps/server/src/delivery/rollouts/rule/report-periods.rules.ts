// Defines how often clients report during a rollout, and the periods over which they count their work.
import { scaleToStage } from './comparison.rules';
import type { Progress } from './progress.rules';

type StageLength = Pick<Progress, 'stageMs'>;

/** The work of a starting process is not counted for this long. `scaleToStage` shortens it in a short stage. */
const maxWarmUpMs = 30_000;
/** A client reports this much of its work before the change. That period does not depend on the stage's length. */
const baselineMs = 600_000;
const maxLegacyWindowsMs = { recent: 60_000, total: 600_000 };

/** A short stage would otherwise spend most of its time waiting for the next report. */
export const reportIntervalOf = ({ stageMs }: StageLength): number => Math.min(5_000, stageMs / 2);

export const counterPeriodsOf = (rollout: StageLength): Readonly<Record<'warmUpMs' | 'beforeMs', number>> => ({
  warmUpMs: scaleToStage(maxWarmUpMs, rollout),
  beforeMs: baselineMs,
});

/** Clients of 0.5.0 count in two sliding windows instead, of the lengths `recentMs` and `totalMs`. */
export const legacyWindowsOf = (
  rollout: StageLength,
): Readonly<Record<'warmUpMs' | 'recentMs' | 'totalMs', number>> => ({
  warmUpMs: scaleToStage(maxWarmUpMs, rollout),
  recentMs: scaleToStage(maxLegacyWindowsMs.recent, rollout),
  totalMs: scaleToStage(maxLegacyWindowsMs.total, rollout),
});
