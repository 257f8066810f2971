import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { selfOrSystemAdmin } from '../../users/users.permissions';
import { requireToken, tokenSubject } from '../token.rules';
import { tokens } from '../tokens.table';

export interface RevokeToken {
  readonly userId: string;
  readonly tokenId: string;
}

/** System administrators can revoke any token, because a stolen one must be revocable without its owner. */
export const revokeTokenV1 = defineCommand<RevokeToken, { readonly name: string }>({
  type: 'token.revoke',
  version: 1,
  since: 2,
  requires: selfOrSystemAdmin,
  apply(state, { userId, tokenId }) {
    const { name } = requireToken(state, userId, tokenId);
    state.of(tokens).delete(tokenId);
    return { name };
  },
  audit: (payload, result) => ({
    subject: tokenSubject(payload),
    summary: `revoke token${result ? ` ${JSON.stringify(result.name)}` : ''} of user ${payload.userId}`,
  }),
});

/** Also revokes a token of a deleted project, which would work again if the project were restored. */
export const revokeToken = defineCommand<RevokeToken, { readonly name: string }>({
  ...revokeTokenV1,
  version: 2,
  since: 4,
  apply(state, { userId, tokenId }) {
    const token = state.withDeleted(tokens).get(tokenId);
    if (token?.userId !== userId) return reject('token-not-found');
    state.of(tokens).delete(tokenId);
    return { name: token.name };
  },
});
