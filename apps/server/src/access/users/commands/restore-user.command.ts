import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { requireRestorable } from '../../../storage/consensus/deletions/deletion.rules';
import { deletions } from '../../../storage/consensus/deletions/deletions.table';
import { stampChange } from '../../../storage/consensus/stamp';
import { userRestored } from '../user.events';
import { type PublicUser, publicUser } from '../user.rules';
import { systemAdmin } from '../users.permissions';
import { users } from '../users.table';

export interface RestoreUser {
  readonly userId: string;
  /** Defaults to the user's previous email address. */
  readonly email?: string;
}

/** Restores a deleted user with their password and roles. Earlier sessions and tokens stay revoked. */
export const restoreUser = defineCommand<RestoreUser, PublicUser>({
  type: 'user.restore',
  version: 1,
  since: 3,
  requires: systemAdmin,
  apply(state, { userId, email: requestedEmail }, context) {
    const { at } = context;
    const { deletion, row } = requireRestorable(state, users, userId, { at, missing: 'user-not-found' });
    const email = requestedEmail ?? deletion.name;
    if (state.of(users).find('email', email))
      reject('email-taken', 'Another user has this address: give "email" to bring this one back under another one.');
    state.of(deletions).delete(userId);
    const user = publicUser(state.of(users).put({ ...row, email, returnedAt: at, ...stampChange(context) }));
    state.emit(userRestored({ user }));
    return user;
  },
  audit: ({ userId }) => ({ subject: { type: 'user', id: userId }, summary: 'bring a deleted user back' }),
});
