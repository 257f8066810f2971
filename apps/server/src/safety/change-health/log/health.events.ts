import { defineEvent } from '../../../storage/consensus/domain-event';

export const windowRecorded = defineEvent('health.window-recorded')<{ readonly projectId: string }>();
