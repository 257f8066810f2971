import { createSession, type NewSession } from '../../auth/commands/begin-session.command';
import { storingClient } from '../../auth/session-client.rules';
import { reject } from '../../../common/problems/rejected';
import { anyone, type ApplyContext, defineCommand } from '../../../storage/consensus/command';
import type { WritableState } from '../../../storage/consensus/state/transaction';
import { stampCreation } from '../../../storage/consensus/stamp';
import { userCreated } from '../../users/user.events';
import { publicUser } from '../../users/user.rules';
import { users } from '../../users/users.table';
import { describeChange, type GroupChange, type ProviderGroups, syncGroups } from '../account.rules';
import { providerSessions } from '../provider-sessions.table';
import { accounts } from '../../users/accounts.table';

export interface SignIn extends ProviderGroups, Omit<NewSession, 'userId'> {
  readonly issuer: string;
  readonly subject: string;
  readonly email: string;
  readonly name: string | null;
  /** The provider's encrypted refresh token. Empty if there is none (null in log entries from earlier releases). */
  readonly token: string | null;
  /**
   * The ID and random password hash of the user to create on a first sign-in. The hash is null if the account was
   * already known.
   */
  readonly newUserId: string;
  readonly newPasswordHash: string | null;
}

const userDeletedDetail = 'The user of this account was deleted here. For a day, an administrator can bring it back.';

/**
 * Starts a session for an identity that the node has verified with the provider. A first sign-in creates a user with no
 * roles.
 */
export const signIn = defineCommand<SignIn, GroupChange & { readonly userId: string }>({
  type: 'account.sign-in',
  version: 1,
  since: 3,
  requires: anyone,
  apply(state, payload, context) {
    const { issuer, subject } = payload;
    // A deleted user's account is kept for as long as the user can be restored.
    const account = state.withDeleted(accounts).get(issuer, subject);
    if (account && !state.of(users).get(account.userId)) reject('sign-in-refused', userDeletedDetail);
    const userId = account?.userId ?? createUserFor(state, payload, context);
    storeProviderSession(state, userId, payload, context);
    const change = syncGroups(state, userId, payload, context.index);
    createSession(state, { ...payload, userId }, context);
    return { userId, ...change };
  },
  audit: ({ newUserId }, result) => ({
    subject: { type: 'user', id: result?.userId ?? newUserId },
    summary: `sign in with the company account${result ? describeChange(result) : ''}`,
  }),
});

export const signInV2 = storingClient(signIn);

function storeProviderSession(
  state: WritableState,
  userId: string,
  { token }: SignIn,
  { at: askedAt, index: modIndex }: ApplyContext,
): void {
  const sessions = state.of(providerSessions);
  if (token !== null) sessions.put({ userId, token, askedAt, refusedAt: null, modIndex });
  // A successful sign-in clears an earlier rejection, even if the provider issued no refresh token.
  else if (sessions.get(userId)?.refusedAt) sessions.delete(userId);
}

function createUserFor(
  state: WritableState,
  { issuer, subject, email, name, newUserId, newPasswordHash }: SignIn,
  context: ApplyContext,
): string {
  if (state.of(users).find('email', email)) reject('account-not-linked');
  const passwordHash = newPasswordHash ?? reject('sign-in-refused', userDeletedDetail);
  const fields = { id: newUserId, email, name, passwordHash, isAdmin: false };
  const user = state.of(users).put({ ...fields, ...stampCreation({ ...context, actorId: newUserId }) });
  state.emit(userCreated({ user: publicUser(user) }));
  const { at: createdAt, index: modIndex } = context;
  state.of(accounts).put({ issuer, subject, userId: newUserId, createdAt, modIndex });
  return newUserId;
}
