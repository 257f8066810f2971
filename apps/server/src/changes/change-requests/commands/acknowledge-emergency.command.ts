// An emergency change is published without approval. Its change request stays open until another editor acknowledges
// it. The command type, the event type and the audit summary use older words for that act, which are stored and cannot
// change. `released-messages.ts` rewords the rejections.
import {
  approvalScopesOf,
  closeChangeRequest,
  hasRequiredRoles,
  recordEvent,
  requiredRolesOf,
  requireChangeRequest,
  requireListedApprover,
} from '../../../content/write-gate/change-request.rules';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import { changeRequests } from '../../../content/pending-changes/change-request.table';
import type { Caller } from '../../../common/caller';
import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import type { StateView } from '../../../storage/consensus/state/state';
import { anyUser, requireActor } from '../../../access/users/users.permissions';
import { acknowledgeableProjectsOf, unacknowledgedProjectsOf } from '../rules/acknowledgement.rules';
import { changeRequestAuditNote, type ChangeRequestResult, resultOf } from '../rules/write-change-request.rules';

interface Acknowledgement {
  readonly requestId: string;
  readonly note: string | null;
}

const acknowledgedEventType = 'seen';

/** Acknowledges the change for all of its projects together, and closes its change request. */
export const acknowledgeEmergency = defineCommand<Acknowledgement, ChangeRequestResult>({
  type: 'request.confirm',
  version: 1,
  since: 3,
  requires: anyUser,
  apply(state, { requestId, note }, context) {
    const changeRequest = requireEmergencyOfOtherUser(state, context, requestId);
    const requiredRoles = requiredRolesOf(state, changeRequest);
    if (!hasRequiredRoles(state, context, requiredRoles))
      reject('forbidden', 'This needs the role editor in each of its projects.');
    requireListedApprover(state, context, requiredRoles);
    const result = resultOf(state, changeRequest);
    recordEvent(state, changeRequest, requiredRoles, { type: acknowledgedEventType, note }, context);
    closeChangeRequest(state, changeRequest, 'published', context);
    return result;
  },
  audit: ({ requestId }, result) => changeRequestAuditNote('confirm emergency', requestId, result),
});

/** Acknowledges the change for the projects in which the user may do so. The last project closes the change request. */
export const acknowledgeEmergencyV2 = defineCommand<Acknowledgement, ChangeRequestResult>({
  ...acknowledgeEmergency,
  version: 2,
  since: 7,
  apply(state, { requestId, note }, context) {
    const changeRequest = requireEmergencyOfOtherUser(state, context, requestId);
    const projects = acknowledgeableProjectsOf(state, context, changeRequest);
    if (projects.length === 0) {
      requireListedApprover(state, context, unacknowledgedProjectsOf(state, changeRequest));
      reject(
        'forbidden',
        'This needs the editor role in a project that has not yet acknowledged the emergency change.',
      );
    }

    const { id: userId } = requireActor(state, context);
    // An emergency change has no approvals, so `approvalScopes` holds the projects that each user has acknowledged.
    const projectIdsByUser = approvalScopesOf(changeRequest);
    const projectIds = [...(projectIdsByUser[userId] ?? []), ...projects.map(({ projectId }) => projectId)];
    const approvalScopes = JSON.stringify({ ...projectIdsByUser, [userId]: projectIds });
    const acknowledged = { ...changeRequest, approvalScopes, modIndex: context.index };
    const result = resultOf(state, acknowledged);
    recordEvent(state, acknowledged, projects, { type: acknowledgedEventType, note }, context);
    if (unacknowledgedProjectsOf(state, acknowledged).length > 0) state.of(changeRequests).put(acknowledged);
    else closeChangeRequest(state, acknowledged, 'published', context);
    return result;
  },
});

function requireEmergencyOfOtherUser(state: StateView, caller: Caller, requestId: string): ChangeRequestEntity {
  const changeRequest = requireChangeRequest(state, caller, requestId);
  if (changeRequest.emergency === null)
    reject('request-not-ready', 'It was no emergency, so there is nothing to confirm.');
  if (changeRequest.createdBy === caller.actorId) reject('forbidden', 'Somebody else has to look at an emergency.');
  return changeRequest;
}
