import type { Feature } from '../consensus/command.registry';
import { changeRequests } from '../approvals/approvals.table';
import { approveRequest } from './commands/approve-request.command';
import { confirmEmergency } from './commands/confirm-emergency.command';
import { editRequest } from './commands/edit-request.command';
import { liftProtection } from './commands/lift-protection.command';
import { openRequest } from './commands/open-request.command';
import { rejectRequest } from './commands/reject-request.command';
import { setProtection } from './commands/set-protection.command';
import { stopRequest } from './commands/stop-request.command';
import { withdrawRequest } from './commands/withdraw-request.command';
import { requestItems } from './requests.table';

export const requestsFeature: Feature = {
  tables: [requestItems],
  commands: [
    ...[openRequest, editRequest, approveRequest, rejectRequest, withdrawRequest, stopRequest],
    ...[confirmEmergency, setProtection, liftProtection],
  ],
  subjects: { request: (state, id) => state.of(changeRequests).get(id)?.title },
  tags: { Requests: 'Change requests: changes that need approval, are scheduled, or are temporary.' },
  module: async () => (await import('./requests.module.js')).RequestsModule,
};
