import { createToken } from '../../apps/server/src/tokens/commands/create-token.command';
import { noteTokenUse } from '../../apps/server/src/tokens/commands/note-token-use.command';
import { revokeToken } from '../../apps/server/src/tokens/commands/revoke-token.command';
import { tokens as tokensTable } from '../../apps/server/src/tokens/tokens.table';
import type { Maker } from './attempt';
import { makes } from './attempt';
import type { Surroundings } from './surroundings';
import { text } from './texts';

function place(a: Surroundings): { readonly userId: string; readonly tokenId: string } {
  const held = [...a.state.of(tokensTable).all()];
  if (held.length === 0 || a.pick.chance(0.1)) return { userId: a.userId(), tokenId: 'nothing' };
  const { id: tokenId, userId } = a.pick.of(held);
  return { userId, tokenId };
}

/** Users can only create tokens for themselves, so `actor` is usually the owner. */
const aToken: Maker = (a) => {
  const userId = a.actor();
  const limits = {
    projectId: a.pick.chance(0.3) ? a.projectId() : null,
    role: a.pick.chance(0.3) ? a.role() : null,
  };
  const secret = {
    tokenId: a.mint('token-id'),
    tokenHash: a.mint('token'),
    ttlMs: a.pick.chance(0.2) ? 30_000 : 7_776_000_000,
  };
  const made = makes(createToken, () => ({ userId, ...secret, name: text(a.pick, 'token'), ...limits }))(a);
  return { ...made, ...(a.pick.chance(0.9) && { actor: userId }) };
};

export const tokens: readonly Maker[] = [
  aToken,
  makes(revokeToken, place),
  makes(noteTokenUse, (a) => ({ tokenIds: [place(a).tokenId, place(a).tokenId] })),
];

/** Extra weight, because token callers need an existing token and a cluster version that supports tokens. */
export const frequentTokens: readonly Maker[] = Array.from({ length: 8 }, () => aToken);
