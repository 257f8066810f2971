// Defines how often clients report during a rollout, and the periods over which they count their work.
import { scaleToStage } from './comparison.rules';
import type { Progress } from './progress.rules';

type StageLength = Pick<Progress, 'stageMs'>;

/** The work of a starting process is not counted for this long. */
const warmUpMs = 30_000;

/** A short stage would otherwise spend most of its time waiting for the next report. */
export const reportIntervalOf = ({ stageMs }: StageLength): number => Math.min(5_000, stageMs / 2);

/** `beforeMs` is how far back a client's counts from before the change reach. */
export const counterPeriodsOf = (rollout: StageLength): Readonly<Record<'warmUpMs' | 'beforeMs', number>> => ({
  warmUpMs: scaleToStage(warmUpMs, rollout),
  beforeMs: 600_000,
});

/** Clients of 0.5.0 count in two sliding windows instead, of the lengths `recentMs` and `totalMs`. */
export const signalWindowsOf = (
  rollout: StageLength,
): Readonly<Record<'warmUpMs' | 'recentMs' | 'totalMs', number>> => ({
  warmUpMs: scaleToStage(warmUpMs, rollout),
  recentMs: scaleToStage(60_000, rollout),
  totalMs: scaleToStage(600_000, rollout),
});
