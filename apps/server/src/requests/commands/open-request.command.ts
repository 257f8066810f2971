import { authorsOf, closeRequest, noteEvent, placesOf, requestsOf } from '../../approvals/change-request.rules';
import type { ApplyContext } from '../../consensus/command';
import { defineCommand } from '../../consensus/command';
import type { WritableState } from '../../consensus/state/transaction';
import { anyUser } from '../../users/users.permissions';
import type { RequestResult, WantedRequest } from '../request.rules';
import { requestNote, resultOf, writeRequest } from '../request.rules';

/** Opens a change request. Its items go to the history; the in-memory state keeps only their hash. */
export const openRequest = defineCommand<WantedRequest, RequestResult>({
  type: 'request.open',
  version: 1,
  since: 3,
  requires: anyUser,
  isForPrograms: true,
  apply(state, payload, context) {
    replaceEarlier(state, payload, context);
    const request = writeRequest(state, payload, undefined, context);
    noteEvent(state, request, placesOf(state, request), { type: 'opened', note: payload.note }, context);
    return resultOf(state, request);
  },
  audit: ({ requestId, title }, result) =>
    requestNote('open', requestId, result ?? { id: requestId, title, projectId: null }),
});

/**
 * Withdraws the author's earlier change requests from the same source, such as a Git branch, because the new one
 * includes their changes.
 */
function replaceEarlier(state: WritableState, { source, items }: WantedRequest, context: ApplyContext): void {
  if (source === null) return;
  const projectIds = new Set(items.map(({ projectId }) => projectId));
  const earlier = [...projectIds].flatMap((projectId) => [...requestsOf(state, projectId)]);
  for (const request of new Set(earlier)) {
    const isOwn = context.actorId !== null && authorsOf(request).has(context.actorId);
    if (request.source !== source || request.state === 'published' || !isOwn) continue;
    const note = 'A newer request from the same source takes its place.';
    noteEvent(state, request, placesOf(state, request), { type: 'withdrawn', note }, context);
    closeRequest(state, { ...request, problem: note }, 'withdrawn', context);
  }
}
