import { findAuthorProblem } from '../../changesets/publication.rules';
import { type Caller, hasRestrictedToken } from '../../../common/caller';
import { reject } from '../../../common/problems/rejected';
import type { StateView } from '../../../storage/consensus/state/state';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import {
  hasRequiredRoles,
  requiredRolesOf,
  changeRequestsOf,
  requireChangeRequest,
  requireRoles,
} from '../../../content/write-gate/change-request.rules';
import { requireNoRotation } from './rotation.rules';
import { isAuthor, requireAuthor, requireUnchangedHash } from './write-change-request.rules';

// An API token may have less access than its user, so being the author of a change request is not enough to edit or
// withdraw it. The released commands check only authorship and must not change, so the service applies these
// additional rules before it proposes a command.

/** An edit discards the current items, so it needs their roles. The command checks the roles for the new items. */
export const mayEdit = (state: StateView, caller: Caller, changeRequest: ChangeRequestEntity): boolean =>
  isAuthor(changeRequest, caller) && hasRequiredRoles(state, caller, requiredRolesOf(state, changeRequest));

export function isAdminOfAllProjects(state: StateView, caller: Caller, changeRequest: ChangeRequestEntity): boolean {
  const adminRoles = requiredRolesOf(state, changeRequest).map((entry) => ({ ...entry, role: 'admin' as const }));
  return hasRequiredRoles(state, caller, adminRoles);
}

/** Authors can withdraw even after losing their role, unless they use a restricted API token. */
export function mayWithdraw(state: StateView, caller: Caller, changeRequest: ChangeRequestEntity): boolean {
  if (!isAuthor(changeRequest, caller)) return isAdminOfAllProjects(state, caller, changeRequest);
  return !hasRestrictedToken(caller) || mayEdit(state, caller, changeRequest);
}

/** Reopening copies a change request for a new author. It is allowed once its author can no longer publish it. */
export const mayReopen = (state: StateView, caller: Caller, changeRequest: ChangeRequestEntity): boolean =>
  !changeRequest.rotation &&
  findAuthorProblem(state, changeRequest) !== undefined &&
  hasRequiredRoles(state, caller, requiredRolesOf(state, changeRequest));

export function requireReopenable(state: StateView, caller: Caller, id: string, hash: string): ChangeRequestEntity {
  const changeRequest = requireChangeRequest(state, caller, id);
  requireRoles(state, caller, requiredRolesOf(state, changeRequest));
  requireUnchangedHash(changeRequest, hash);
  requireNoRotation(changeRequest);
  if (!mayReopen(state, caller, changeRequest))
    reject('request-not-ready', 'Its author can still publish this change request, so it cannot be reopened.');
  return changeRequest;
}

export function requireMayEdit(state: StateView, caller: Caller, changeRequest: ChangeRequestEntity): void {
  requireAuthor(changeRequest, caller);
  requireNoRotation(changeRequest);
  if (!mayEdit(state, caller, changeRequest))
    reject('forbidden', 'Editing a change request needs the roles to make all of its changes, in all of its projects.');
}

/** Rejects an author whose restricted API token may not withdraw it. The command itself checks all other callers. */
export function requireTokenMayWithdraw(state: StateView, caller: Caller, changeRequest: ChangeRequestEntity): void {
  if (isAuthor(changeRequest, caller) && !mayWithdraw(state, caller, changeRequest))
    reject(
      'forbidden',
      `This API token cannot withdraw or replace the change request ${changeRequest.id}, because it could not make all of its changes. Log in, or use a token with more access.`,
    );
}

/** A new change request supersedes the caller's unpublished ones from the same `source`, such as a Git branch. */
export function findSuperseded(
  state: StateView,
  caller: Caller,
  source: string | null,
  items: readonly { readonly projectId: string }[],
): readonly ChangeRequestEntity[] {
  if (source === null) return [];
  const projectIds = new Set(items.map(({ projectId }) => projectId));
  const earlier = new Set([...projectIds].flatMap((projectId) => [...changeRequestsOf(state, projectId)]));
  return [...earlier].filter((row) => row.source === source && row.state !== 'published' && isAuthor(row, caller));
}
