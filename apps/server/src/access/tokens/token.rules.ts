import type { TokenLimits } from '../../common/caller';
import { reject } from '../../common/problems/rejected';
import type { TokenDirectory } from '../../storage/consensus/command.registry';
import type { StateView } from '../../storage/consensus/state/state';
import { environmentsOf } from '../projects/environment.rules';
import { requireNotSuspended } from '../users/suspension.rules';
import { checkManagedChanges } from './manage-token.rules';
import type { TokenEntity } from './token.entity';
import { tokens } from './tokens.table';

/** The maximum number of tokens per user, including recently expired ones. */
export const maxTokensPerUser = 100;
/** How long an expired token stays listed. Until then, a client that still uses it gets a specific error. */
export const expiredRetentionMs = 30 * 24 * 3_600_000;

/** A token without its hash, safe to show, store and publish. */
export type TokenView = Omit<TokenEntity, 'hash' | 'modIndex'>;

export const toTokenView = ({ hash: _secret, modIndex: _modIndex, ...token }: TokenEntity): TokenView => token;

/** Treats another user's token as missing, so that IDs reveal nothing. */
export function requireToken(state: StateView, userId: string, tokenId: string): TokenEntity {
  const token = state.of(tokens).get(tokenId);
  return token?.userId === userId ? token : reject('token-not-found');
}

const expiringWindowMs = 7 * 24 * 3_600_000;

/** Counts tokens by expiry status, so that operators can alert before automation breaks. */
export function countTokens(
  state: StateView,
  nowMs: number,
): Readonly<Record<'good' | 'expiring' | 'expired', number>> {
  const counts = { good: 0, expiring: 0, expired: 0 };
  for (const { expiresAt } of state.of(tokens).all()) {
    const remainingMs = Date.parse(expiresAt) - nowMs;
    counts[remainingMs <= 0 ? 'expired' : remainingMs <= expiringWindowMs ? 'expiring' : 'good'] += 1;
  }
  return counts;
}

export const tokenSubject = ({ tokenId }: { readonly tokenId: string }) => ({ type: 'token', id: tokenId });

const withEnvironments = (state: StateView, projectId: string): ReadonlySet<string> =>
  new Set([projectId, ...Array.from(environmentsOf(state, projectId), (environment) => environment.projectId)]);

export const limitsOf = (state: StateView, { id: tokenId, projectId, role, scope }: TokenEntity): TokenLimits => ({
  tokenId,
  role,
  scope,
  get projectIds() {
    return projectId === null ? null : withEnvironments(state, projectId);
  },
});

/** Lets the consensus layer look up API tokens and their users without importing this feature. */
export const tokenDirectory: TokenDirectory = {
  idOf(state, hash) {
    for (const { id } of state.of(tokens).list('byHash', [hash])) return id;
    return undefined;
  },
  nameOf: (state, tokenId) => state.of(tokens).get(tokenId)?.name,
  checkManagedChanges,
  callerOf(state, tokenId, atMs) {
    const token = state.of(tokens).get(tokenId) ?? reject('unauthenticated', 'This token was revoked.');
    const { name, userId, expiresAt } = token;
    if (Date.parse(expiresAt) <= atMs)
      reject(
        'token-expired',
        `The token ${JSON.stringify(name)} expired at ${expiresAt}: its user can make another one.`,
      );
    requireNotSuspended(state, userId);
    return { actorId: userId, token: limitsOf(state, token) };
  },
};
