import { createToken } from '../../apps/server/src/tokens/commands/create-token.command';
import { recordTokenUse } from '../../apps/server/src/tokens/commands/note-token-use.command';
import { revokeToken } from '../../apps/server/src/tokens/commands/revoke-token.command';
import { tokens as tokensTable } from '../../apps/server/src/tokens/tokens.table';
import type { ProposalGenerator } from './attempt';
import { generatorFor } from './attempt';
import type { GeneratorContext } from './generator-context';
import { text } from './texts';

function pickToken(a: GeneratorContext): { readonly userId: string; readonly tokenId: string } {
  const existing = [...a.state.of(tokensTable).all()];
  if (existing.length === 0 || a.pick.chance(0.1)) return { userId: a.userId(), tokenId: 'nothing' };
  const { id: tokenId, userId } = a.pick.of(existing);
  return { userId, tokenId };
}

/** Users can only create tokens for themselves, so `actor` is usually the owner. */
const aToken: ProposalGenerator = (a) => {
  const userId = a.actor();
  const limits = {
    projectId: a.pick.chance(0.3) ? a.projectId() : null,
    role: a.pick.chance(0.3) ? a.role() : null,
  };
  const secret = {
    tokenId: a.newId('token-id'),
    tokenHash: a.newId('token'),
    ttlMs: a.pick.chance(0.2) ? 30_000 : 7_776_000_000,
  };
  const proposal = generatorFor(createToken, () => ({ userId, ...secret, name: text(a.pick, 'token'), ...limits }))(a);
  return { ...proposal, ...(a.pick.chance(0.9) && { actor: userId }) };
};

export const tokens: readonly ProposalGenerator[] = [
  aToken,
  generatorFor(revokeToken, pickToken),
  generatorFor(recordTokenUse, (a) => ({ tokenIds: [pickToken(a).tokenId, pickToken(a).tokenId] })),
];

/** Extra weight, because token callers need an existing token and a cluster version that supports tokens. */
export const frequentTokens: readonly ProposalGenerator[] = Array.from({ length: 8 }, () => aToken);
