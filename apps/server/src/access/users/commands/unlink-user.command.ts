import { defineCommand, theSystem } from '../../../storage/consensus/command';
import { accounts } from '../accounts.table';
import { liftSuspension } from '../suspension.rules';
import { userGroups } from '../user-groups.table';
import { users } from '../users.table';

export interface UnlinkUser {
  readonly userId: string;
}

/**
 * Turns a suspended SSO user into a password user. This follows a password reset by an administrator, which is the only
 * way to recover when the SSO account or the identity provider no longer exists. The user's API tokens are deleted,
 * because the user may have left and no later check would suspend them again.
 */
export const unlinkUser = defineCommand<UnlinkUser, null>({
  type: 'user.unlink',
  version: 1,
  since: 4,
  requires: theSystem,
  apply(state, { userId }, context) {
    for (const { issuer, subject } of state.of(accounts).list('byUser', [userId]))
      state.of(accounts).delete(issuer, subject);
    for (const { group } of state.of(userGroups).list('byUser', [userId])) state.of(userGroups).delete(userId, group);
    state.deleteDependents(users, userId);
    liftSuspension(state, userId, context);
    return null;
  },
  audit: ({ userId }) => ({ subject: { type: 'user', id: userId }, summary: 'unlink a suspended user from SSO' }),
});
