import type { Feature } from '../consensus/command.registry';
import { changeRequests } from './core/change-request.table';
import { approveChangeRequest } from './commands/approve-change-request.command';
import { acknowledgeEmergency } from './commands/acknowledge-emergency.command';
import { editChangeRequest } from './commands/edit-change-request.command';
import { removeProtection } from './commands/remove-protection.command';
import { openChangeRequest } from './commands/open-change-request.command';
import { rejectChangeRequest } from './commands/reject-change-request.command';
import { setProtection } from './commands/set-protection.command';
import { stopChangeRequest } from './commands/stop-change-request.command';
import { withdrawChangeRequest } from './commands/withdraw-change-request.command';
import { changeRequestItems } from './change-request-items.table';

export const changeRequestsFeature: Feature = {
  tables: [changeRequestItems],
  commands: [
    openChangeRequest,
    editChangeRequest,
    approveChangeRequest,
    rejectChangeRequest,
    withdrawChangeRequest,
    stopChangeRequest,
    acknowledgeEmergency,
    setProtection,
    removeProtection,
  ],
  subjects: { request: (state, id) => state.of(changeRequests).get(id)?.title },
  tags: { Requests: 'Change requests: changes that need approval, are scheduled, or are temporary.' },
  module: async () => (await import('./change-requests.module.js')).ChangeRequestsModule,
};
