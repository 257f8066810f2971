import { closeRequest, mayMake, noteEvent, placesOf, requireRequest } from '../../approvals/change-request.rules';
import { reject } from '../../common/problems/rejected';
import { defineCommand } from '../../consensus/command';
import { anyUser } from '../../users/users.permissions';
import type { RequestResult } from '../request.rules';
import { requestNote, resultOf } from '../request.rules';
import type { WithdrawRequest } from './withdraw-request.command';

/** Records that another user has reviewed an emergency change, and closes its change request. */
export const confirmEmergency = defineCommand<Omit<WithdrawRequest, 'hash'>, RequestResult>({
  type: 'request.confirm',
  version: 1,
  since: 3,
  requires: anyUser,
  apply(state, { requestId, note }, context) {
    const request = requireRequest(state, context, requestId);
    if (request.emergency === null) reject('request-not-ready', 'It was no emergency, so there is nothing to confirm.');
    if (request.createdBy === context.actorId) reject('forbidden', 'Somebody else has to look at an emergency.');
    const places = placesOf(state, request);
    if (!mayMake(state, context, places)) reject('forbidden', 'This needs the role editor in each of its projects.');
    const result = resultOf(state, request);
    noteEvent(state, request, places, { type: 'seen', note }, context);
    closeRequest(state, request, 'published', context);
    return result;
  },
  audit: ({ requestId }, result) => requestNote('confirm emergency', requestId, result),
});
