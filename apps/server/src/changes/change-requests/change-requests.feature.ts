import type { Feature } from '../../storage/consensus/command.registry';
import { changeRequestItems } from './rules/change-request-items.table';
import { acknowledgeEmergency, acknowledgeEmergencyV2 } from './commands/acknowledge-emergency.command';
import { addComment } from './comments/commands/add-comment.command';
import { approveChangeRequest } from './commands/approve-change-request.command';
import { deleteComment } from './comments/commands/delete-comment.command';
import { deleteProjectV3 } from './commands/delete-project.command';
import {
  editChangeRequest,
  editChangeRequestV2,
  editChangeRequestV3,
  editChangeRequestV4,
  editChangeRequestV5,
} from './commands/edit-change-request.command';
import {
  openChangeRequest,
  openChangeRequestV2,
  openChangeRequestV3,
  openChangeRequestV4,
  openChangeRequestV5,
} from './commands/open-change-request.command';
import { openRotation, openRotationV2 } from './commands/open-rotation.command';
import { publishRepeatedRotation, publishRotation } from './commands/publish-rotation.command';
import { rejectChangeRequest } from './commands/reject-change-request.command';
import { removeProtection } from './commands/remove-protection.command';
import { restoreProjectV2 } from './commands/restore-project.command';
import { setProtection, setProtectionV2 } from './commands/set-protection.command';
import { stopChangeRequest } from './commands/stop-change-request.command';
import { withdrawChangeRequest } from './commands/withdraw-change-request.command';
import { commentRemovals, comments } from './comments/comments.table';
import { changeRequests } from '../../content/pending-changes/change-request.table';

export const changeRequestsFeature: Feature = {
  tables: [changeRequestItems, comments, commentRemovals],
  commands: [
    openChangeRequest,
    openChangeRequestV2,
    openChangeRequestV3,
    openChangeRequestV4,
    openChangeRequestV5,
    editChangeRequest,
    editChangeRequestV2,
    editChangeRequestV3,
    editChangeRequestV4,
    editChangeRequestV5,
    approveChangeRequest,
    rejectChangeRequest,
    withdrawChangeRequest,
    stopChangeRequest,
    acknowledgeEmergency,
    acknowledgeEmergencyV2,
    addComment,
    deleteComment,
    openRotation,
    openRotationV2,
    publishRotation,
    publishRepeatedRotation,
    setProtection,
    setProtectionV2,
    removeProtection,
    deleteProjectV3,
    restoreProjectV2,
  ],
  subjects: { request: (state, id) => state.of(changeRequests).get(id)?.title },
  tags: { Requests: 'Change requests: changes that need approval, are scheduled, or are temporary.' },
  module: async () => (await import('./change-requests.module.js')).ChangeRequestsModule,
};
