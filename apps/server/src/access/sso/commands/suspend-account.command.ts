import { defineCommand, theSystem } from '../../../storage/consensus/command';
import { stampChange } from '../../../storage/consensus/stamp';
import { revokeSessions } from '../../users/session.rules';
import { users } from '../../users/users.table';
import { loginGrants } from '../../cli-login/login-grants.table';
import { providerSessions } from '../provider-sessions.table';

export interface SuspendAccount {
  readonly userId: string;
  /**
   * The last confirmation time of the checked provider session. If the user has signed in since, the command does
   * nothing.
   */
  readonly askedAt: string;
  /**
   * `rejected`: the provider rejected the account. `unconfirmed`: the provider did not confirm the account in time,
   * but may still do so later.
   */
  readonly reason: 'rejected' | 'unconfirmed';
}

/** Ends the user's sessions and disables everything else that acts for them. Roles and API tokens are kept. */
export const suspendAccount = defineCommand<SuspendAccount, null>({
  type: 'account.suspend',
  version: 1,
  since: 4,
  requires: theSystem,
  apply(state, { userId, askedAt, reason }, context) {
    const user = state.of(users).get(userId);
    if (!user || state.of(providerSessions).get(userId)?.askedAt !== askedAt) return null;
    revokeSessions(state, userId);
    for (const { code } of state.of(loginGrants).list('byUser', [userId])) state.of(loginGrants).delete(code);
    if (reason === 'rejected') state.of(providerSessions).delete(userId);
    if (!user.suspendedAt) state.of(users).put({ ...user, suspendedAt: context.at, ...stampChange(context) });
    return null;
  },
  audit: ({ userId, reason }) => ({
    subject: { type: 'user', id: userId },
    summary: `suspend a user whom the identity provider ${reason === 'rejected' ? 'rejects' : 'has not confirmed'}`,
  }),
});
