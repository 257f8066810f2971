import { createSession, type NewSession } from '../../auth/commands/begin-session.command';
import { storingClient } from '../../auth/session-client.rules';
import { reject } from '../../../common/problems/rejected';
import { anyone, defineCommand } from '../../../storage/consensus/command';
import { loginGrants } from '../login-grants.table';

export interface RedeemLoginGrant extends Omit<NewSession, 'userId'> {
  /** Derived from a secret that only the CLI knows. */
  readonly code: string;
  /** The hash of the confirmation value that the CLI received from the browser, if it received one. */
  readonly answerHash: string | null;
}

/** Exchanges a login grant for a session. A grant can be redeemed only once. */
export const redeemLoginGrant = defineCommand<RedeemLoginGrant, { readonly userId: string }>({
  type: 'login-grant.take',
  version: 1,
  since: 3,
  requires: anyone,
  apply(state, { code, answerHash, ...session }, context) {
    const grant = state.of(loginGrants).get(code);
    if (!grant || grant.expiresAt <= context.at) return reject('login-not-granted');
    if (grant.answerHash !== null && grant.answerHash !== answerHash) return reject('login-not-granted');
    const { userId } = grant;
    state.of(loginGrants).delete(code);
    createSession(state, { ...session, userId }, context);
    return { userId };
  },
  audit: (_payload, result) => ({
    subject: { type: 'user', id: result?.userId ?? 'unknown' },
    summary: 'log in with the browser',
  }),
});

export const redeemLoginGrantV2 = storingClient(redeemLoginGrant);
