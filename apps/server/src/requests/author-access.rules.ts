import type { ChangeRequestEntity } from '../approvals/change-request.entity';
import { authorsOf, mayMake, placesOf, requestsOf } from '../approvals/change-request.rules';
import type { Caller } from '../common/caller';
import { isNarrowed } from '../common/caller';
import { reject } from '../common/problems/rejected';
import type { StateView } from '../consensus/state/state';
import { requireAuthor } from './request.rules';

// Being an author grants no role: an API token may have less access than its user. The released commands check only
// authorship and cannot change, so the service applies these rules before proposing.

const isAuthor = (request: ChangeRequestEntity, { actorId }: Caller): boolean =>
  actorId !== null && authorsOf(request).has(actorId);

/** An edit replaces all items, so it requires the roles for both the current and the new items. */
export const mayEdit = (state: StateView, caller: Caller, request: ChangeRequestEntity): boolean =>
  isAuthor(request, caller) && mayMake(state, caller, placesOf(state, request));

/** Authors can withdraw even after losing their role, unless they use a restricted API token. */
export function mayWithdraw(state: StateView, caller: Caller, request: ChangeRequestEntity): boolean {
  if (isAuthor(request, caller)) return !isNarrowed(caller) || mayEdit(state, caller, request);
  const asAdmin = placesOf(state, request).map(({ projectId }) => ({ projectId, role: 'admin' }) as const);
  return mayMake(state, caller, asAdmin);
}

export function requireMayEdit(state: StateView, caller: Caller, request: ChangeRequestEntity): void {
  requireAuthor(request, caller);
  if (!mayEdit(state, caller, request))
    reject('forbidden', 'Editing a change request needs the roles to make all of its changes, in all of its projects.');
}

/** The command itself rejects callers who are not authors. */
export function requireTokenMayWithdraw(state: StateView, caller: Caller, request: ChangeRequestEntity): void {
  if (isAuthor(request, caller) && !mayWithdraw(state, caller, request))
    reject(
      'forbidden',
      `This API token cannot withdraw or replace the change request ${request.id}, because it could not make all of its changes. Log in, or use a token with more access.`,
    );
}

/** Opening a change request withdraws the author's earlier ones from the same source. */
export function requireTokenMayReplace(
  state: StateView,
  caller: Caller,
  source: string | null,
  items: readonly { readonly projectId: string }[],
): void {
  if (source === null) return;
  for (const projectId of new Set(items.map((item) => item.projectId)))
    for (const request of requestsOf(state, projectId))
      if (request.source === source && request.state !== 'published') requireTokenMayWithdraw(state, caller, request);
}
