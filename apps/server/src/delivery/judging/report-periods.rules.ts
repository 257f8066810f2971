// Defines how often clients report while a change is judged, and the periods over which they count their work.
// `stageMs` is how long they must work with the change: the length of a rollout's stage, or ten minutes for a published
// change. `scaleToStage` shortens a period in proportion if that is under ten minutes (see trial.rules.ts).
import { scaleToStage } from './trial.rules';
import type { Trial } from './trial.rules';

type StageLength = Pick<Trial, 'stageMs'>;

/** A process is often slow or failing right after its start, so its work is not counted for this long. */
const maxWarmUpMs = 30_000;
/** A client also reports its work in this period before the change. It does not depend on the stage's length. */
const baselineMs = 600_000;

/** Every 5 s, but at least twice in a stage, so that a short stage is not mostly spent waiting for a report. */
export const reportIntervalOf = ({ stageMs }: StageLength): number => Math.min(5_000, stageMs / 2);

/** A client reports two counts: its work in the `beforeMs` before the change, and all its work since. */
export const counterPeriodsOf = (trial: StageLength): Readonly<Record<'warmUpMs' | 'beforeMs', number>> => ({
  warmUpMs: scaleToStage(maxWarmUpMs, trial),
  beforeMs: baselineMs,
});
