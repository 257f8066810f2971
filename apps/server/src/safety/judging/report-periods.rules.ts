// Defines how often clients report while a change is judged, and the periods over which they count their work.
// `stageMs` is how long they must work with the change: the length of a rollout's stage, or ten minutes for a published
// change.
import type { Trial } from './trial.rules';

/** Every 5 s, but at least twice in a stage, so that a short stage is not mostly spent waiting for a report. */
export const reportIntervalOf = ({ stageMs }: Pick<Trial, 'stageMs'>): number => Math.min(5_000, stageMs / 2);

/**
 * A client reports two counts: its work in the `beforeMs` before the change, and all its work since. It leaves out no
 * warm-up, because that would hide an outage from the rules.
 */
export const countedPeriods = { warmUpMs: 0, beforeMs: 600_000 } as const;
