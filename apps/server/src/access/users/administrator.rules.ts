import type { StateView } from '../../storage/consensus/state/state';
import type { UserEntity } from './user.entity';
import { userGroups } from './user-groups.table';
import { users } from './users.table';

/**
 * Whether the user is a system administrator, either directly or through an SSO group. A group can grant the role but
 * never revoke it, so a directly appointed administrator keeps it regardless of the identity provider.
 */
export function isAdministrator(state: StateView, user: Pick<UserEntity, 'id' | 'isAdmin'> | undefined): boolean {
  if (!user || user.isAdmin) return user !== undefined;
  for (const { isAdmin } of state.of(userGroups).list('byUser', [user.id])) if (isAdmin) return true;
  return false;
}

export const isAdministratorId = (state: StateView, userId: string): boolean =>
  isAdministrator(state, state.of(users).get(userId));
