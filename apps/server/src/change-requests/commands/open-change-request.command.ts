import { defineCommand } from '../../consensus/command';
import type { ApplyContext } from '../../consensus/command';
import type { WritableState } from '../../consensus/state/transaction';
import { anyUser } from '../../users/users.permissions';
import {
  authorsOf,
  closeChangeRequest,
  recordEvent,
  requiredRolesOf,
  changeRequestsOf,
} from '../core/change-request.rules';
import { valueChanges } from '../core/temporary-values.rules';
import { changeRequestAuditNote, resultOf, writeChangeRequest } from '../write-change-request.rules';
import type { ChangeRequestResult, ChangeRequestInput } from '../write-change-request.rules';

/** Opens a change request. Its items are stored in a history table; the in-memory state keeps only their hash. */
export const openChangeRequest = defineCommand<ChangeRequestInput, ChangeRequestResult>({
  type: 'request.open',
  version: 1,
  since: 3,
  requires: anyUser,
  allowsApiTokens: true,
  apply(state, payload, context) {
    withdrawSuperseded(state, payload, context);
    const changeRequest = writeChangeRequest(state, payload, undefined, context);
    recordEvent(
      state,
      changeRequest,
      requiredRolesOf(state, changeRequest),
      { type: 'opened', note: payload.note },
      context,
    );
    return resultOf(state, changeRequest);
  },
  audit: ({ requestId, title }, result) =>
    changeRequestAuditNote('open', requestId, result ?? { id: requestId, title, projectId: null }),
});

/** Like version 1, but the payload may have patches, `reverts` and `publishOnApproval`. */
export const openChangeRequestV2 = defineCommand({ ...openChangeRequest, version: 2, ...valueChanges });

/**
 * Withdraws the author's earlier change requests from the same source, such as a Git branch, because the new one
 * includes their changes.
 */
function withdrawSuperseded(state: WritableState, { source, items }: ChangeRequestInput, context: ApplyContext): void {
  if (source === null) return;
  const projectIds = new Set(items.map(({ projectId }) => projectId));
  const earlier = [...projectIds].flatMap((projectId) => [...changeRequestsOf(state, projectId)]);
  for (const changeRequest of new Set(earlier)) {
    const isAuthor = context.actorId !== null && authorsOf(changeRequest).has(context.actorId);
    if (changeRequest.source !== source || changeRequest.state === 'published' || !isAuthor) continue;
    const note = 'A newer request from the same source takes its place.';
    recordEvent(state, changeRequest, requiredRolesOf(state, changeRequest), { type: 'withdrawn', note }, context);
    closeChangeRequest(state, { ...changeRequest, problem: note }, 'withdrawn', context);
  }
}
