import { defineCommand, theSystem } from '../../../storage/consensus/command';
import { revokeSessions } from '../../users/session.rules';
import { tokens } from '../../tokens/tokens.table';
import { providerSessions } from '../provider-sessions.table';

export interface RefuseAccount {
  readonly userId: string;
  /** The last confirmation time of the checked provider session, which identifies it. */
  readonly askedAt: string;
  /** Also revoke the user's API tokens. Set once the provider has rejected the account for a week. */
  readonly withTokens: boolean;
}

/**
 * Ends the sessions of a user whom the identity provider rejects. Superseded by `account.suspend`, and proposed only
 * until the cluster has reached version 4.
 */
export const refuseAccount = defineCommand<RefuseAccount, null>({
  type: 'account.refuse',
  version: 1,
  since: 3,
  requires: theSystem,
  apply(state, { userId, askedAt, withTokens }, { index: modIndex, at }) {
    const session = state.of(providerSessions).get(userId);
    if (session?.askedAt !== askedAt) return null;
    revokeSessions(state, userId);
    if (!withTokens) {
      const refusedAt = session.refusedAt ?? at;
      state.of(providerSessions).put({ userId, token: '', askedAt: at, refusedAt, modIndex });
      return null;
    }
    for (const { id } of state.of(tokens).list('byUser', [userId])) state.of(tokens).delete(id);
    state.of(providerSessions).delete(userId);
    return null;
  },
  audit: ({ userId, withTokens }) => ({
    subject: { type: 'user', id: userId },
    summary: withTokens
      ? 'revoke the tokens for programs of a user whom the provider has refused for a week'
      : 'end the logins of a user whom the provider refuses',
  }),
});
