import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { anyUser } from '../../../access/users/users.permissions';
import {
  approversOf,
  authorsOf,
  recordEvent,
  requiredRolesOf,
  requireReviewer,
  minVersionForApprovalsByProject,
  approvalScopesOf,
  hasApproved,
  projectApprovalsOf,
  requireChangeRequest,
  joinIds,
  isDueOnApproval,
  setTimer,
} from '../../../content/write-gate/change-request.rules';
import { changeRequests } from '../../../content/pending-changes/change-request.table';
import { requirePendingRotation } from '../rules/rotation.rules';
import {
  changeRequestAuditNote,
  type ChangeRequestResult,
  requireUnchangedHash,
  resultOf,
} from '../rules/write-change-request.rules';

export interface ReviewChangeRequest {
  readonly requestId: string;
  /** The hash of the version that the caller reviewed. */
  readonly hash: string;
  readonly note: string | null;
}

/** Approves the changes in the projects where the user could make them. Authors and API tokens cannot approve. */
export const approveChangeRequest = defineCommand<ReviewChangeRequest, ChangeRequestResult>({
  type: 'request.approve',
  version: 1,
  since: 3,
  requires: anyUser,
  apply(state, { requestId, hash, note }, context) {
    const { actorId, index: modIndex } = context;
    const changeRequest = requireChangeRequest(state, context, requestId);
    requireUnchangedHash(changeRequest, hash);
    if (changeRequest.rotation) requirePendingRotation(state, requestId);
    if (changeRequest.state === 'rejected') reject('request-not-ready', 'It was rejected: its author can edit it.');
    if (actorId === null || authorsOf(changeRequest).has(actorId))
      reject('forbidden', 'Nobody approves their own request, administrators neither.');
    const requiredRoles = requiredRolesOf(state, changeRequest);
    const projectIds = requireReviewer(state, context, requiredRoles);
    // Approving the same projects twice has no further effect.
    if (hasApproved(projectApprovalsOf(state, changeRequest), actorId, projectIds))
      return resultOf(state, changeRequest);
    const approvals = joinIds([...approversOf(changeRequest), actorId]);
    // Newer cluster versions also record the projects that each approval counts for.
    const approvalScopes = JSON.stringify({ ...approvalScopesOf(changeRequest), [actorId]: projectIds });
    const scopes = state.clusterVersion >= minVersionForApprovalsByProject ? { approvalScopes } : {};
    const approved = state.of(changeRequests).put({ ...changeRequest, approvals, ...scopes, modIndex });
    recordEvent(state, approved, requiredRoles, { type: 'approved', note }, context);
    // With `publishOnApproval`, the approver's node publishes next. If that node stops, this timer makes the leader do it.
    if (isDueOnApproval(state, approved)) setTimer(state, requestId, context.at, context);
    return resultOf(state, approved);
  },
  audit: ({ requestId }, result) => changeRequestAuditNote('approve', requestId, result),
});
