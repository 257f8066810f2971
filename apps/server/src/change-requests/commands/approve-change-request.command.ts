import { reject } from '../../common/problems/rejected';
import { defineCommand } from '../../consensus/command';
import { anyUser } from '../../users/users.permissions';
import {
  approversOf,
  authorsOf,
  recordEvent,
  requiredRolesOf,
  requireRoles,
  requireChangeRequest,
  joinIds,
  isDueOnApproval,
  setTimer,
} from '../core/change-request.rules';
import { changeRequests } from '../core/change-request.table';
import { changeRequestAuditNote, requireUnchangedHash, resultOf } from '../write-change-request.rules';
import type { ChangeRequestResult } from '../write-change-request.rules';

export interface ReviewChangeRequest {
  readonly requestId: string;
  /** The hash of the version that the caller reviewed. */
  readonly hash: string;
  readonly note: string | null;
}

/** Any user with the roles to make the change can approve it, except its authors. API tokens cannot. */
export const approveChangeRequest = defineCommand<ReviewChangeRequest, ChangeRequestResult>({
  type: 'request.approve',
  version: 1,
  since: 3,
  requires: anyUser,
  apply(state, { requestId, hash, note }, context) {
    const { actorId, index: modIndex } = context;
    const changeRequest = requireChangeRequest(state, context, requestId);
    requireUnchangedHash(changeRequest, hash);
    if (changeRequest.state === 'rejected') reject('request-not-ready', 'It was rejected: its author can edit it.');
    if (actorId === null || authorsOf(changeRequest).has(actorId))
      reject('forbidden', 'Nobody approves their own request, administrators neither.');
    const requiredRoles = requiredRolesOf(state, changeRequest);
    requireRoles(state, context, requiredRoles);
    const approvers = approversOf(changeRequest);
    // Approving twice has no further effect.
    if (approvers.includes(actorId)) return resultOf(state, changeRequest);
    const approvals = joinIds([...approvers, actorId]);
    const approved = state.of(changeRequests).put({ ...changeRequest, approvals, modIndex });
    recordEvent(state, approved, requiredRoles, { type: 'approved', note }, context);
    // The leader publishes it even if the approver's node stops before doing so.
    if (isDueOnApproval(state, approved)) setTimer(state, requestId, context.at, context);
    return resultOf(state, approved);
  },
  audit: ({ requestId }, result) => changeRequestAuditNote('approve', requestId, result),
});
