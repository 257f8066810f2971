import {
  closeChangeRequest,
  recordEvent,
  requiredRolesOf,
  requireChangeRequest,
} from '../../../content/write-gate/change-request.rules';
import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { anyUser } from '../../../access/users/users.permissions';
import { isAdminOfAllProjects } from '../rules/author-access.rules';
import {
  changeRequestAuditNote,
  type ChangeRequestResult,
  isAuthor,
  requireUnchangedHash,
  resultOf,
} from '../rules/write-change-request.rules';

export interface WithdrawChangeRequest {
  readonly requestId: string;
  /** The hash of the version that the caller saw. If omitted, any version is withdrawn. */
  readonly hash?: string;
  readonly note: string | null;
}

/** Withdraws a change request. Allowed for its authors and, because they may have left, for admins of all its projects. */
export const withdrawChangeRequest = defineCommand<WithdrawChangeRequest, ChangeRequestResult>({
  type: 'request.withdraw',
  version: 1,
  since: 3,
  requires: anyUser,
  allowsApiTokens: true,
  apply(state, { requestId, hash, note }, context) {
    const changeRequest = requireChangeRequest(state, context, requestId);
    requireUnchangedHash(changeRequest, hash ?? changeRequest.hash);
    if (!isAuthor(changeRequest, context) && !isAdminOfAllProjects(state, context, changeRequest))
      reject('forbidden', 'This needs its author, or the role admin in all of its projects.');
    const result = resultOf(state, changeRequest);
    recordEvent(state, changeRequest, requiredRolesOf(state, changeRequest), { type: 'withdrawn', note }, context);
    closeChangeRequest(state, { ...changeRequest, problem: note }, 'withdrawn', context);
    return result;
  },
  audit: ({ requestId }, result) => changeRequestAuditNote('withdraw', requestId, result),
});
