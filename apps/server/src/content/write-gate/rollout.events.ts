import { defineEvent } from '../../storage/consensus/domain-event';

/** Emitted for every change to a rollout or its candidates. */
export const rolloutChanged = defineEvent('rollout.changed')<{ readonly projectId: string }>();
