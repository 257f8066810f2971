import { noteEvent, placesOf, requireRequest } from '../../approvals/change-request.rules';
import { reject } from '../../common/problems/rejected';
import { defineCommand } from '../../consensus/command';
import { anyUser } from '../../users/users.permissions';
import type { RequestResult, WantedRequest } from '../request.rules';
import { requestNote, requireAuthor, resultOf, writeRequest } from '../request.rules';

/** Replaces the items, schedule or title of a change request, which clears its approvals. */
export const editRequest = defineCommand<WantedRequest, RequestResult>({
  type: 'request.edit',
  version: 1,
  since: 3,
  requires: anyUser,
  isForPrograms: true,
  apply(state, payload, context) {
    const held = requireRequest(state, context, payload.requestId);
    if (held.state === 'published') reject('request-closed', 'It is published.');
    requireAuthor(held, context);
    const request = writeRequest(state, payload, held, context);
    noteEvent(state, request, placesOf(state, request), { type: 'edited', note: payload.note }, context);
    return resultOf(state, request);
  },
  audit: ({ requestId }, result) => requestNote('edit', requestId, result),
});
