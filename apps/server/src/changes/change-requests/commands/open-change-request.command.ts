import { enforceServedSize } from '../../../content/configs/copies/served-size.rules';
import { type ApplyContext, defineCommand } from '../../../storage/consensus/command';
import type { WritableState } from '../../../storage/consensus/state/transaction';
import { anyUser } from '../../../access/users/users.permissions';
import { findSuperseded, requireReopenable } from '../rules/author-access.rules';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import { closeChangeRequest, recordEvent, requiredRolesOf } from '../../../content/write-gate/change-request.rules';
import {
  changeRequestAuditNote,
  type ChangeRequestInput,
  type ChangeRequestResult,
  resultOf,
  writeChangeRequest,
} from '../rules/write-change-request.rules';

/** Opens a change request. Its items are stored in a history table; the in-memory state keeps only their hash. */
export const openChangeRequest = defineCommand<ChangeRequestInput, ChangeRequestResult>({
  type: 'request.open',
  version: 1,
  since: 3,
  requires: anyUser,
  allowsApiTokens: true,
  admit(state, { items, reverts }) {
    if (!reverts) enforceServedSize(state, items);
  },
  apply(state, payload, context) {
    // A source, such as a Git branch, sends all of its changes each time, so its earlier change requests are obsolete.
    for (const superseded of findSuperseded(state, context, payload.source, payload.items))
      withdraw(state, superseded, 'A newer request from the same source takes its place.', context);
    const changeRequest = writeChangeRequest(state, payload, undefined, context);
    const requiredRoles = requiredRolesOf(state, changeRequest);
    recordEvent(state, changeRequest, requiredRoles, { type: 'opened', note: payload.note }, context);
    return resultOf(state, changeRequest);
  },
  audit: ({ requestId, title }, result) =>
    changeRequestAuditNote('open', requestId, result ?? { id: requestId, title, projectId: null }),
});

export interface Reopening {
  /** The change request that the new one replaces, because its author can no longer publish it. */
  readonly reopens?: { readonly requestId: string; readonly hash: string };
}

/** Like version 1, but the payload may have patches, `reverts`, `publishOnApproval` and `reopens`. */
export const openChangeRequestV2 = defineCommand<ChangeRequestInput & Reopening, ChangeRequestResult>({
  ...openChangeRequest,
  version: 2,
  since: 4,
  apply(state, { reopens, ...payload }, context) {
    if (reopens) {
      const original = requireReopenable(state, context, reopens.requestId, reopens.hash);
      withdraw(state, original, `Reopened as the change request ${payload.requestId}.`, context);
    }
    return openChangeRequest.apply(state, payload, context);
  },
});

/** Like version 2, but the payload may have `ignore`. */
export const openChangeRequestV3 = defineCommand({ ...openChangeRequestV2, version: 3, since: 6 });

/** Like version 3, but the payload may have `requireWork`. */
export const openChangeRequestV4 = defineCommand({ ...openChangeRequestV3, version: 4, since: 8 });

/** Like version 4, but the payload may have `isRollback`, and its items `lastGoodUntil`. */
export const openChangeRequestV5 = defineCommand<ChangeRequestInput & Reopening, ChangeRequestResult>({
  ...openChangeRequestV4,
  version: 5,
  since: 10,
  before: { command: openChangeRequestV4, payload: ({ isRollback: _isRollback, ...payload }) => payload },
});

export function withdraw(
  state: WritableState,
  changeRequest: ChangeRequestEntity,
  note: string,
  context: ApplyContext,
): void {
  recordEvent(state, changeRequest, requiredRolesOf(state, changeRequest), { type: 'withdrawn', note }, context);
  closeChangeRequest(state, { ...changeRequest, problem: note }, 'withdrawn', context);
}
