import { reject } from '../../../common/problems/rejected';
import { enforceServedSize } from '../../../content/configs/copies/served-size.rules';
import { defineCommand } from '../../../storage/consensus/command';
import { anyUser } from '../../../access/users/users.permissions';
import { recordEvent, requiredRolesOf, requireChangeRequest } from '../../../content/write-gate/change-request.rules';
import { requireNoRotation } from '../rules/rotation.rules';
import {
  changeRequestAuditNote,
  type ChangeRequestInput,
  type ChangeRequestResult,
  requireAuthor,
  requireUnchangedHash,
  resultOf,
  writeChangeRequest,
} from '../rules/write-change-request.rules';

/** Replaces the items, schedule or title of a change request, which clears its approvals. */
export const editChangeRequest = defineCommand<ChangeRequestInput, ChangeRequestResult>({
  type: 'request.edit',
  version: 1,
  since: 3,
  requires: anyUser,
  allowsApiTokens: true,
  admit(state, { items, reverts }) {
    if (!reverts) enforceServedSize(state, items);
  },
  apply(state, payload, context) {
    const current = requireChangeRequest(state, context, payload.requestId);
    if (current.state === 'published') reject('request-closed', 'It is published.');
    requireAuthor(current, context);
    requireNoRotation(current);
    const changeRequest = writeChangeRequest(state, payload, current, context);
    const requiredRoles = requiredRolesOf(state, changeRequest);
    recordEvent(state, changeRequest, requiredRoles, { type: 'edited', note: payload.note }, context);
    return resultOf(state, changeRequest);
  },
  audit: ({ requestId }, result) => changeRequestAuditNote('edit', requestId, result),
});

/** Like version 1, but the payload may have patches, `reverts` and `publishOnApproval`. */
export const editChangeRequestV2 = defineCommand({ ...editChangeRequest, version: 2, since: 4 });

/** Like version 2, but the payload may have `ignore`. */
export const editChangeRequestV3 = defineCommand({ ...editChangeRequestV2, version: 3, since: 6 });

/** Like version 3, but the payload may have `requireWork`. */
export const editChangeRequestV4 = defineCommand({ ...editChangeRequestV3, version: 4, since: 8 });

export interface ExpectedHash {
  /** The hash that the edit is based on, which keeps concurrent edits from overwriting each other. */
  readonly expectedHash?: string;
}

/** Like version 4, but the payload may have `isRollback` and `expectedHash`, and its items `lastGoodUntil`. */
export const editChangeRequestV5 = defineCommand<ChangeRequestInput & ExpectedHash, ChangeRequestResult>({
  ...editChangeRequestV4,
  version: 5,
  since: 10,
  before: {
    command: editChangeRequestV4,
    payload: ({ isRollback: _isRollback, expectedHash: _expectedHash, ...payload }) => payload,
  },
  apply(state, { expectedHash, ...payload }, context) {
    if (expectedHash !== undefined)
      requireUnchangedHash(requireChangeRequest(state, context, payload.requestId), expectedHash);
    return editChangeRequestV4.apply(state, payload, context);
  },
});
