import { defineEvent } from '../../../storage/consensus/domain-event';

export const turnsRecorded = defineEvent('restarts.turns-recorded')<{
  readonly projectId: string;
  readonly app: string;
}>();
