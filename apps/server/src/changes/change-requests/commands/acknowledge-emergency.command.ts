import {
  closeChangeRequest,
  hasRequiredRoles,
  recordEvent,
  requiredRolesOf,
  requireChangeRequest,
  requireListedApprover,
} from '../../../content/write-gate/change-request.rules';
import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { anyUser } from '../../../access/users/users.permissions';
import type { ChangeRequestResult } from '../rules/write-change-request.rules';
import { changeRequestAuditNote, resultOf } from '../rules/write-change-request.rules';

interface Acknowledgement {
  readonly requestId: string;
  readonly note: string | null;
}

/** Records that another user has reviewed an emergency change, and closes its change request. */
export const acknowledgeEmergency = defineCommand<Acknowledgement, ChangeRequestResult>({
  type: 'request.confirm',
  version: 1,
  since: 3,
  requires: anyUser,
  apply(state, { requestId, note }, context) {
    const changeRequest = requireChangeRequest(state, context, requestId);
    if (changeRequest.emergency === null)
      reject('request-not-ready', 'It was no emergency, so there is nothing to confirm.');
    if (changeRequest.createdBy === context.actorId) reject('forbidden', 'Somebody else has to look at an emergency.');
    const requiredRoles = requiredRolesOf(state, changeRequest);
    if (!hasRequiredRoles(state, context, requiredRoles))
      reject('forbidden', 'This needs the role editor in each of its projects.');
    requireListedApprover(state, context, requiredRoles);
    const result = resultOf(state, changeRequest);
    recordEvent(state, changeRequest, requiredRoles, { type: 'seen', note }, context);
    closeChangeRequest(state, changeRequest, 'published', context);
    return result;
  },
  audit: ({ requestId }, result) => changeRequestAuditNote('confirm emergency', requestId, result),
});
