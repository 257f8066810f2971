import { defineCommand, theSystem } from '../../../storage/consensus/command';
import { isSameSession } from '../account.rules';
import { providerSessions } from '../provider-sessions.table';

export interface RenewAccount {
  readonly userId: string;
  /** The last confirmation time of the checked provider session, which identifies it. */
  readonly askedAt: string;
  /** The encrypted refresh token for the next check. */
  readonly token: string;
}

/**
 * Records that the provider confirmed the account. Returns the new confirmation time as `askedAt`, or null if the user
 * has signed in since the check started.
 */
export const renewAccount = defineCommand<RenewAccount, { readonly askedAt: string | null }>({
  type: 'account.renew',
  version: 1,
  since: 3,
  requires: theSystem,
  isAudited: false,
  apply(state, { userId, askedAt, token }, { at, index: modIndex }) {
    if (!isSameSession(state, userId, askedAt)) return { askedAt: null };
    state.of(providerSessions).put({ userId, token, askedAt: at, refusedAt: null, modIndex });
    return { askedAt: at };
  },
  audit: ({ userId }) => ({ subject: { type: 'user', id: userId }, summary: 'renew the company account' }),
});
