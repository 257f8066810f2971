import { checkIfMatch } from '../../../common/http/precondition';
import { defineCommand } from '../../../storage/consensus/command';
import { softDelete, nameWhileDeleted } from '../../../storage/consensus/deletions/deletion.rules';
import { userDeleted } from '../user.events';
import { requireAnotherAdmin, requireUser } from '../user.rules';
import { users } from '../users.table';
import { type DeleteUser, hardDeleteUser } from './hard-delete-user.command';

/**
 * Soft-deletes a user, and revokes their sessions and API tokens. `restoreUser` can restore the user for a day, after
 * which `removeUser` purges the rows. Records of the user's actions keep the user ID.
 */
export const deleteUser = defineCommand<DeleteUser, null>({
  ...hardDeleteUser,
  version: 2,
  since: 3,
  apply(state, { userId, ifMatch }, context) {
    const user = requireUser(state, userId);
    checkIfMatch(user, ifMatch);
    if (user.isAdmin) requireAnotherAdmin(state, user);
    state.deleteDependents(users, userId);
    state.of(users).put({ ...user, email: nameWhileDeleted(userId), modIndex: context.index });
    softDelete(state, users, { id: userId, name: user.email }, context);
    state.emit(userDeleted({ userId }));
    return null;
  },
});
