import { reject } from '../../../common/problems/rejected';
import { anyone, defineCommand } from '../../../storage/consensus/command';
import { stampChange } from '../../../storage/consensus/stamp';
import { users } from '../../users/users.table';
import { accounts } from '../../users/accounts.table';

export interface LinkAccount {
  readonly issuer: string;
  readonly subject: string;
  readonly userId: string;
  /** The hash that the password was checked against. */
  readonly checkedPasswordHash: string;
  /** Hash of a random password that replaces the user's. System administrators keep theirs, for provider outages. */
  readonly nextPasswordHash: string;
}

/** Links an SSO account to an existing user who has confirmed their password. */
export const linkAccount = defineCommand<LinkAccount, { readonly userId: string }>({
  type: 'account.link',
  version: 1,
  since: 3,
  requires: anyone,
  apply(state, { issuer, subject, userId, checkedPasswordHash, nextPasswordHash }, context) {
    const user = state.of(users).get(userId);
    if (user?.passwordHash !== checkedPasswordHash) reject('invalid-credentials');
    if (state.of(accounts).get(issuer, subject)) reject('account-linked');
    const { at: createdAt, index: modIndex } = context;
    state.of(accounts).put({ issuer, subject, userId, createdAt, modIndex });
    if (user && !user.isAdmin)
      state.of(users).put({ ...user, passwordHash: nextPasswordHash, ...stampChange({ ...context, actorId: userId }) });
    return { userId };
  },
  audit: ({ userId }) => ({ subject: { type: 'user', id: userId }, summary: 'link the company account' }),
});
