import { checkIfMatch, type Precondition } from '../../../common/http/precondition';
import { defineCommand } from '../../../storage/consensus/command';
import { userDeleted } from '../user.events';
import { requireAnotherAdmin, requireUser } from '../user.rules';
import { systemAdmin } from '../users.permissions';
import { users } from '../users.table';

export interface DeleteUser {
  readonly userId: string;
  readonly ifMatch: Precondition['ifMatch'];
}

/**
 * Deletes a user permanently. Only logs of older releases contain it. Roles, sessions and tokens are deleted
 * by cascade.
 */
export const hardDeleteUser = defineCommand<DeleteUser, null>({
  type: 'user.delete',
  version: 1,
  requires: systemAdmin,
  apply(state, { userId, ifMatch }) {
    const user = requireUser(state, userId);
    checkIfMatch(user, ifMatch);
    if (user.isAdmin) requireAnotherAdmin(state, user);
    state.of(users).delete(userId);
    state.emit(userDeleted({ userId }));
    return null;
  },
  audit: ({ userId }) => ({ subject: { type: 'user', id: userId }, summary: 'delete user' }),
});
