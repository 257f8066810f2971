import { changeRequests } from '../../approvals/approvals.table';
import { noteEvent, placesOf, requireMaker, requireRequest, wakeAt } from '../../approvals/change-request.rules';
import { defineCommand } from '../../consensus/command';
import { anyUser } from '../../users/users.permissions';
import type { RequestResult } from '../request.rules';
import { requestNote, requireSameRequest, resultOf } from '../request.rules';
import type { DecideRequest } from './approve-request.command';

/** Rejects a change request. Its author can reopen it by editing it. */
export const rejectRequest = defineCommand<DecideRequest, RequestResult>({
  type: 'request.reject',
  version: 1,
  since: 3,
  requires: anyUser,
  apply(state, { requestId, hash, note }, context) {
    const request = requireRequest(state, context, requestId);
    requireSameRequest(request, hash);
    const places = placesOf(state, request);
    requireMaker(state, context, places);
    wakeAt(state, requestId, null, context);
    const refused = { state: 'rejected', approvals: '', problem: note, modIndex: context.index } as const;
    const rejected = state.of(changeRequests).put({ ...request, ...refused });
    noteEvent(state, rejected, places, { type: 'rejected', note }, context);
    return resultOf(state, rejected);
  },
  audit: ({ requestId }, result) => requestNote('reject', requestId, result),
});
