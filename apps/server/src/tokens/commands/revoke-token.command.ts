import { defineCommand } from '../../consensus/command';
import { selfOrSystemAdmin } from '../../users/users.permissions';
import { requireToken, tokenSubject } from '../token.rules';
import { tokens } from '../tokens.table';

export interface RevokeToken {
  readonly userId: string;
  readonly tokenId: string;
}

/** System administrators can revoke any token, because a stolen one must be revocable without its owner. */
export const revokeToken = defineCommand<RevokeToken, { readonly name: string }>({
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
