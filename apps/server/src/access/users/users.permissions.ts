import { type Caller, hasRestrictedToken } from '../../common/caller';
import { reject } from '../../common/problems/rejected';
import type { Permission, PermissionRule } from '../../storage/consensus/command';
import type { StateView } from '../../storage/consensus/state/state';
import { isAdministrator } from './administrator.rules';
import { requireNotSuspended } from './suspension.rules';
import type { UserEntity } from './user.entity';
import { users } from './users.table';

/** Any user with a valid access token. */
export const anyUser: Permission = { rule: 'any-user' };
/** Only the user identified by `userId`. */
export const self: Permission = { rule: 'self' };
export const systemAdmin: Permission = { rule: 'system-admin' };
/** The user identified by `userId`, or a system administrator. */
export const selfOrSystemAdmin: Permission = { rule: 'self-or-system-admin' };

/** Frozen, because rejected commands store this message in the replicated state. */
export const needsSystemAdmin = 'This needs a system administrator.';

/**
 * Returns the acting user from the current state, rejecting a deleted or suspended user even if their token is valid.
 * With an API token that is restricted to a project or role, a system administrator counts as an ordinary user.
 */
export function requireActor(state: StateView, caller: Caller): UserEntity {
  const { actorId } = caller;
  const user = (actorId === null ? undefined : state.of(users).get(actorId)) ?? reject('unauthenticated');
  requireNotSuspended(state, user.id);
  const isAdmin = !hasRestrictedToken(caller) && isAdministrator(state, user);
  return isAdmin === user.isAdmin ? user : { ...user, isAdmin };
}

export function requireSystemAdmin(state: StateView, caller: Caller): void {
  if (!requireActor(state, caller).isAdmin) reject('forbidden', needsSystemAdmin);
}

export const userPermissions: readonly PermissionRule[] = [
  { rule: 'any-user', check: (state, caller) => void requireActor(state, caller) },
  { rule: 'system-admin', check: requireSystemAdmin },
  {
    rule: self.rule,
    check: (state, caller, { userId }) => {
      if (requireActor(state, caller).id !== userId) reject('forbidden', 'This needs the user concerned.');
    },
  },
  {
    rule: 'self-or-system-admin',
    check: (state, caller, { userId }) => {
      const actor = requireActor(state, caller);
      if (!actor.isAdmin && actor.id !== userId)
        reject('forbidden', 'This needs the user concerned or a system administrator.');
    },
  },
];
