import { changeRequests } from '../../approvals/approvals.table';
import {
  approvalsIn,
  authorsOf,
  noteEvent,
  placesOf,
  requireMaker,
  requireRequest,
  toText,
} from '../../approvals/change-request.rules';
import { reject } from '../../common/problems/rejected';
import { defineCommand } from '../../consensus/command';
import { anyUser } from '../../users/users.permissions';
import type { RequestResult } from '../request.rules';
import { requestNote, requireSameRequest, resultOf } from '../request.rules';

export interface DecideRequest {
  readonly requestId: string;
  /** The hash of the version that the caller reviewed. */
  readonly hash: string;
  readonly note: string | null;
}

/** Any user with the roles to make the change can approve it, except its authors. API tokens cannot. */
export const approveRequest = defineCommand<DecideRequest, RequestResult>({
  type: 'request.approve',
  version: 1,
  since: 3,
  requires: anyUser,
  apply(state, { requestId, hash, note }, context) {
    const { actorId, index: modIndex } = context;
    const request = requireRequest(state, context, requestId);
    requireSameRequest(request, hash);
    if (request.state === 'rejected') reject('request-not-ready', 'It was rejected: its author can edit it.');
    if (actorId === null || authorsOf(request).has(actorId))
      reject('forbidden', 'Nobody approves their own request, administrators neither.');
    const places = placesOf(state, request);
    requireMaker(state, context, places);
    const before = approvalsIn(request);
    // Approving twice has no further effect.
    if (before.includes(actorId)) return resultOf(state, request);
    const approvals = toText([...before, actorId]);
    const approved = state.of(changeRequests).put({ ...request, approvals, modIndex });
    noteEvent(state, approved, places, { type: 'approved', note }, context);
    return resultOf(state, approved);
  },
  audit: ({ requestId }, result) => requestNote('approve', requestId, result),
});
