import {
  authorsOf,
  closeRequest,
  mayMake,
  noteEvent,
  placesOf,
  requireRequest,
} from '../../approvals/change-request.rules';
import { reject } from '../../common/problems/rejected';
import { defineCommand } from '../../consensus/command';
import { anyUser } from '../../users/users.permissions';
import type { RequestResult } from '../request.rules';
import { requestNote, requireSameRequest, resultOf } from '../request.rules';

export interface WithdrawRequest {
  readonly requestId: string;
  /** The hash of the version that the caller saw. If omitted, any version is withdrawn. */
  readonly hash?: string;
  readonly note: string | null;
}

/** Allowed for authors, and for admins of all its projects, because the author may have left. */
export const withdrawRequest = defineCommand<WithdrawRequest, RequestResult>({
  type: 'request.withdraw',
  version: 1,
  since: 3,
  requires: anyUser,
  isForPrograms: true,
  apply(state, { requestId, hash, note }, context) {
    const request = requireRequest(state, context, requestId);
    requireSameRequest(request, hash ?? request.hash);
    const places = placesOf(state, request);
    const isAuthor = context.actorId !== null && authorsOf(request).has(context.actorId);
    const asAdmin = places.map(({ projectId }) => ({ projectId, role: 'admin' }) as const);
    if (!isAuthor && !mayMake(state, context, asAdmin))
      reject('forbidden', 'This needs its author, or the role admin in all of its projects.');
    const result = resultOf(state, request);
    noteEvent(state, request, places, { type: 'withdrawn', note }, context);
    closeRequest(state, { ...request, problem: note }, 'withdrawn', context);
    return result;
  },
  audit: ({ requestId }, result) => requestNote('withdraw', requestId, result),
});
