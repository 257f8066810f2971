import { reject } from '../../../common/problems/rejected';
import { defineCommand, theSystem } from '../../../storage/consensus/command';
import { activeRolloutOf } from '../../../content/write-gate/rollout.rules';
import {
  closeChangeRequest,
  recordEvent,
  requiredRolesOf,
  setTimer,
} from '../../../content/write-gate/change-request.rules';
import { changeRequests } from '../../../content/pending-changes/change-request.table';
import {
  changeRequestAuditNote,
  type ChangeRequestResult,
  requireUnchangedHash,
  resultOf,
} from '../rules/write-change-request.rules';

export interface StopChangeRequest {
  readonly requestId: string;
  /** The hash of the version that could not be published, so that a concurrent edit is not stopped. */
  readonly hash: string;
  /** The new state. A failed change request stays open for its author to fix. A withdrawn one is closed. */
  readonly as: 'failed' | 'withdrawn';
  readonly problem: string;
}

/** Stops a change request that could not be published on schedule, or whose API token was revoked. */
export const stopChangeRequest = defineCommand<StopChangeRequest, ChangeRequestResult>({
  type: 'request.stop',
  version: 1,
  since: 3,
  requires: theSystem,
  apply(state, { requestId, hash, as: nextState, problem }, context) {
    const changeRequest = state.of(changeRequests).get(requestId) ?? reject('request-not-found');
    requireUnchangedHash(changeRequest, hash);
    if (nextState === 'failed' && changeRequest.state === 'rejected')
      reject('request-not-ready', 'It was rejected meanwhile.');
    if (nextState === 'failed' && activeRolloutOf(state, requestId))
      reject('request-not-ready', 'Its rollout has started.');
    const result = resultOf(state, changeRequest);
    const requiredRoles = requiredRolesOf(state, changeRequest);
    recordEvent(state, changeRequest, requiredRoles, { type: nextState, note: problem }, context);
    setTimer(state, requestId, null, context);
    if (nextState === 'withdrawn') closeChangeRequest(state, { ...changeRequest, problem }, nextState, context);
    else state.of(changeRequests).put({ ...changeRequest, state: nextState, problem, modIndex: context.index });
    return result;
  },
  audit: ({ requestId }, result) => changeRequestAuditNote('stop', requestId, result),
});
