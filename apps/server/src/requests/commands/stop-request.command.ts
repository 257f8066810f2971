import { changeRequests } from '../../approvals/approvals.table';
import { closeRequest, noteEvent, placesOf, wakeAt } from '../../approvals/change-request.rules';
import { reject } from '../../common/problems/rejected';
import { defineCommand, theSystem } from '../../consensus/command';
import type { RequestResult } from '../request.rules';
import { requestNote, requireSameRequest, resultOf } from '../request.rules';

export interface StopRequest {
  readonly requestId: string;
  /** The hash of the version that could not be published, so that a concurrent edit is not stopped. */
  readonly hash: string;
  /** A failed change request stays open for its author to fix. A withdrawn one is closed. */
  readonly as: 'failed' | 'withdrawn';
  readonly problem: string;
}

/** Stops a change request that could not be published on schedule, or whose API token was revoked. */
export const stopRequest = defineCommand<StopRequest, RequestResult>({
  type: 'request.stop',
  version: 1,
  since: 3,
  requires: theSystem,
  apply(state, { requestId, hash, as: next, problem }, context) {
    const request = state.of(changeRequests).get(requestId) ?? reject('request-not-found');
    requireSameRequest(request, hash);
    if (next === 'failed' && request.state === 'rejected') reject('request-not-ready', 'It was rejected meanwhile.');
    const result = resultOf(state, request);
    noteEvent(state, request, placesOf(state, request), { type: next, note: problem }, context);
    wakeAt(state, requestId, null, context);
    if (next === 'withdrawn') closeRequest(state, { ...request, problem }, next, context);
    else state.of(changeRequests).put({ ...request, state: next, problem, modIndex: context.index });
    return result;
  },
  audit: ({ requestId }, result) => requestNote('stop', requestId, result),
});
