import { pendingSecrets } from '../../../content/secret-values/secrets.table';
import { defineCommand } from '../../../storage/consensus/command';
import { haltRollout } from '../../../content/write-gate/rollout.rules';
import { anyUser } from '../../../access/users/users.permissions';
import {
  recordEvent,
  requiredRolesOf,
  requireReviewer,
  requireChangeRequest,
  setTimer,
} from '../../../content/write-gate/change-request.rules';
import { changeRequests } from '../../../content/pending-changes/change-request.table';
import {
  changeRequestAuditNote,
  type ChangeRequestResult,
  requireUnchangedHash,
  resultOf,
} from '../rules/write-change-request.rules';
import type { ReviewChangeRequest } from './approve-change-request.command';

/** Rejects a change request. Its author can reopen it by editing it, except for a rotation, whose value is deleted. */
export const rejectChangeRequest = defineCommand<ReviewChangeRequest, ChangeRequestResult>({
  type: 'request.reject',
  version: 1,
  since: 3,
  requires: anyUser,
  apply(state, { requestId, hash, note }, context) {
    const changeRequest = requireChangeRequest(state, context, requestId);
    requireUnchangedHash(changeRequest, hash);
    const requiredRoles = requiredRolesOf(state, changeRequest);
    requireReviewer(state, context, requiredRoles);
    setTimer(state, requestId, null, context);
    haltRollout(state, requestId, 'The change request was rejected.', context);
    if (state.of(pendingSecrets).get(requestId)) state.of(pendingSecrets).delete(requestId);
    const rejectedFields = { state: 'rejected', approvals: '', problem: note, modIndex: context.index } as const;
    const rejected = state.of(changeRequests).put({ ...changeRequest, ...rejectedFields });
    recordEvent(state, rejected, requiredRoles, { type: 'rejected', note }, context);
    return resultOf(state, rejected);
  },
  audit: ({ requestId }, result) => changeRequestAuditNote('reject', requestId, result),
});
