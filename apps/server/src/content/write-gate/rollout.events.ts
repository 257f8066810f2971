import { defineEvent } from '../../storage/consensus/domain-event';
import type { RolloutEntity } from '../pending-changes/rollout.entity';

/** Emitted for every change to a rollout or its candidates. */
export const rolloutChanged = defineEvent('rollout.changed')<{
  readonly projectId: string;
  /** The rollout, if this log entry publishes its candidates. */
  readonly finished?: RolloutEntity;
}>();
