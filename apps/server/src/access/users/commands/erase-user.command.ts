import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { findDeleted, purgeRow } from '../../../storage/consensus/deletions/deletion.rules';
import { systemAdmin } from '../users.permissions';
import { formerUsers, users } from '../users.table';

/** Removes the personal data of a deleted user, even if the user could still be restored. */
export const eraseUser = defineCommand<{ readonly userId: string }, null>({
  type: 'user.erase',
  version: 1,
  since: 4,
  requires: systemAdmin,
  apply(state, { userId }) {
    if (findDeleted(state, users, userId)) purgeRow(state, users, userId);
    else if (state.of(formerUsers).get(userId)) state.of(formerUsers).delete(userId);
    else reject('user-not-found', 'No deleted user has this ID. Delete the user first.');
    return null;
  },
  audit: ({ userId }) => ({ subject: { type: 'user', id: userId }, summary: 'erase user' }),
});
