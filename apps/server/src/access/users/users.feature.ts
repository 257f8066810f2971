import type { Feature } from '../../storage/consensus/command.registry';
import { createErasableFirstAdmin, createFirstAdmin } from './commands/create-first-admin.command';
import { createErasableUser, createUser } from './commands/create-user.command';
import { deleteUser } from './commands/delete-user.command';
import { hardDeleteUser } from './commands/hard-delete-user.command';
import { eraseUser } from './commands/erase-user.command';
import { removeUser, removeUserKeepingName } from './commands/remove-user.command';
import { resetPassword } from './commands/reset-password.command';
import { restoreUser } from './commands/restore-user.command';
import { unlinkUser } from './commands/unlink-user.command';
import { updateUser } from './commands/update-user.command';
import { deletedUserIdsOf, formerEmailOf } from './deleted-users.rules';
import { refreshFamilies, refreshFamilyOfUser } from './refresh-families.table';
import { userPermissions } from './users.permissions';
import { normalizeEmail } from './user.rules';
import { accountOfUser, accounts } from './accounts.table';
import { groupOfUser, userGroups } from './user-groups.table';
import { formerUsers, users } from './users.table';

export const usersFeature: Feature = {
  tables: [users, refreshFamilies, accounts, userGroups, formerUsers],
  commands: [
    createUser,
    createErasableUser,
    createFirstAdmin,
    createErasableFirstAdmin,
    updateUser,
    resetPassword,
    unlinkUser,
    hardDeleteUser,
    deleteUser,
    restoreUser,
    removeUser,
    removeUserKeepingName,
    eraseUser,
  ],
  references: [refreshFamilyOfUser, accountOfUser, groupOfUser],
  permissions: userPermissions,
  actors: {
    emailOf: (state, actorId) => state.of(users).get(actorId)?.email,
    formerEmailOf,
    idsOf: (state, input) => {
      const email = normalizeEmail(input);
      const user = state.of(users).find('email', email);
      return [...(user ? [user.id] : []), ...deletedUserIdsOf(state, email)];
    },
  },
  subjects: { user: (state, userId) => state.of(users).get(userId)?.email },
  tags: { Users: 'Manage the users of the admin API and the console.' },
  module: async () => (await import('./users.module.js')).UsersModule,
};
