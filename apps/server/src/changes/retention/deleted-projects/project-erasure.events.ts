import { defineEvent } from '../../../storage/consensus/domain-event';

export const projectHistoryErased = defineEvent('project.history-erased')<{ readonly projectId: string }>();
