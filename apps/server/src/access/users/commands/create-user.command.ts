import { defineCommand } from '../../../storage/consensus/command';
import { stampCreation } from '../../../storage/consensus/stamp';
import { userCreated } from '../user.events';
import { type PublicUser, publicUser, requireFreeEmail } from '../user.rules';
import { systemAdmin } from '../users.permissions';
import { users } from '../users.table';

export interface CreateUser {
  readonly userId: string;
  readonly email: string;
  readonly name: string | null;
  readonly passwordHash: string;
  readonly isAdmin: boolean;
}

export const createUser = defineCommand<CreateUser, PublicUser>({
  type: 'user.create',
  version: 1,
  requires: systemAdmin,
  apply(state, { userId, email, name, passwordHash, isAdmin }, context) {
    requireFreeEmail(state, email);
    const user = publicUser(
      state.of(users).put({ id: userId, email, name, passwordHash, isAdmin, ...stampCreation(context) }),
    );
    state.emit(userCreated({ user }));
    return user;
  },
  audit: ({ userId, email, isAdmin }) => ({
    subject: { type: 'user', id: userId },
    summary: `create ${isAdmin ? 'system administrator' : 'user'} ${email}`,
  }),
});

/** Leaves the email address out of the audit record, which cannot be erased. */
export const createErasableUser = defineCommand<CreateUser, PublicUser>({
  ...createUser,
  version: 2,
  since: 5,
  audit: ({ userId, isAdmin }) => ({
    subject: { type: 'user', id: userId },
    summary: `create ${isAdmin ? 'system administrator' : 'user'}`,
  }),
});
