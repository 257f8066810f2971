import type { Caller } from '../../../common/caller';
import { reject } from '../../../common/problems/rejected';
import type { AuditSubject } from '../../../storage/consensus/command';
import type { StateView } from '../../../storage/consensus/state/state';
import { roleOf } from '../../../access/roles/roles.permissions';
import { requireActor } from '../../../access/users/users.permissions';

/** The payload names the projects, because `apply` cannot look up comments or closed change requests in PostgreSQL. */
export interface CommentScope {
  readonly requestId: string;
  readonly projectIds: readonly string[];
}

/** Viewers can comment, but a token that is restricted to reading cannot. */
const hasReadOnlyToken = ({ token }: Caller): boolean => token?.role === 'viewer';

/** Rejects unless the caller may comment, and returns the user's ID. */
export function requireCommenter(state: StateView, caller: Caller, projectIds: readonly string[]): string {
  const { id, isAdmin } = requireActor(state, caller);
  if (!isAdmin && projectIds.every((projectId) => roleOf(state, caller, projectId) === null))
    reject('request-not-found');
  if (hasReadOnlyToken(caller))
    reject('forbidden', 'An API token with the viewer role can only read comments. Log in, or use another token.');
  return id;
}

export const mayDeleteComment = (
  state: StateView,
  caller: Caller,
  authorId: string,
  projectIds: readonly string[],
): boolean =>
  !hasReadOnlyToken(caller) &&
  (caller.actorId === authorId ||
    requireActor(state, caller).isAdmin ||
    projectIds.every((projectId) => roleOf(state, caller, projectId) === 'admin'));

export const commentSubject = ({ requestId, projectIds }: CommentScope): AuditSubject => ({
  type: 'request',
  id: requestId,
  projectId: projectIds.length === 1 ? projectIds[0] : null,
});
