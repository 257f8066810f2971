import { defineCommand, theSystem } from '../../../storage/consensus/command';
import { purgeRow, requireRestoreWindowPassed } from '../../../storage/consensus/deletions/deletion.rules';
import { formerUsers, users } from '../users.table';

/**
 * Purges a deleted user and their roles once they can no longer be restored. The audit record must contain only the
 * user ID, and no personal data.
 */
export const removeUser = defineCommand<{ readonly userId: string }, null>({
  type: 'user.remove',
  version: 1,
  since: 3,
  requires: theSystem,
  apply(state, { userId }, { at }) {
    requireRestoreWindowPassed(state, users, userId, { at, missing: 'user-not-found' });
    purgeRow(state, users, userId);
    return null;
  },
  audit: ({ userId }) => ({ subject: { type: 'user', id: userId }, summary: 'remove a deleted user for good' }),
});

/** Keeps the email address, so that history still names the user. `eraseUser` removes it. */
export const removeUserKeepingName = defineCommand<{ readonly userId: string }, null>({
  ...removeUser,
  version: 2,
  since: 4,
  apply(state, { userId }, { at, index: modIndex }) {
    const { name: email } = requireRestoreWindowPassed(state, users, userId, { at, missing: 'user-not-found' });
    purgeRow(state, users, userId);
    state.of(formerUsers).put({ id: userId, email, modIndex });
    return null;
  },
});
