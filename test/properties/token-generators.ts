import { createAuditToken } from '../../apps/server/src/access/tokens/commands/create-audit-token.command';
import { createBackupToken } from '../../apps/server/src/access/tokens/commands/create-backup-token.command';
import { createManageToken } from '../../apps/server/src/access/tokens/commands/create-manage-token.command';
import { createToken } from '../../apps/server/src/access/tokens/commands/create-token.command';
import { recordTokenUse } from '../../apps/server/src/access/tokens/commands/record-token-use.command';
import { revokeToken, revokeTokenV1 } from '../../apps/server/src/access/tokens/commands/revoke-token.command';
import { tokens as tokensTable } from '../../apps/server/src/access/tokens/tokens.table';
import { generatorFor, type ProposalGenerator } from './proposal-generator';
import type { GeneratorContext } from './generator-context';
import { text } from './random-strings';

function pickToken(context: GeneratorContext): { readonly userId: string; readonly tokenId: string } {
  const existing = [...context.state.withDeleted(tokensTable).all()];
  if (existing.length === 0 || context.pick.chance(0.1)) return { userId: context.userId(), tokenId: 'nothing' };
  const { id: tokenId, userId } = context.pick.of(existing);
  return { userId, tokenId };
}

/** Users can only create tokens for themselves, so `actor` is usually the owner. */
const aToken: ProposalGenerator = (context) => {
  const userId = context.actor();
  const limits = {
    projectId: context.pick.chance(0.3) ? context.projectId() : null,
    role: context.pick.chance(0.3) ? context.role() : null,
  };
  const secret = {
    tokenId: context.newId('token-id'),
    tokenHash: context.newId('token'),
    ttlMs: context.pick.chance(0.2) ? 30_000 : 7_776_000_000,
  };
  const proposal = generatorFor(createToken, () => ({
    userId,
    ...secret,
    name: text(context.pick, 'token'),
    ...limits,
  }))(context);
  return { ...proposal, ...(context.pick.chance(0.9) && { actor: userId }) };
};

const anExclusiveToken =
  (command: typeof createBackupToken): ProposalGenerator =>
  (context) => {
    const userId = context.actor();
    const secret = { tokenId: context.newId('token-id'), tokenHash: context.newId('token'), ttlMs: 7_776_000_000 };
    const payload = { userId, ...secret, name: text(context.pick, 'token') };
    return { ...generatorFor(command, () => payload)(context), actor: userId };
  };

const aManageToken: ProposalGenerator = (context) => {
  const userId = context.actor();
  const secret = { tokenId: context.newId('token-id'), tokenHash: context.newId('token'), ttlMs: 7_776_000_000 };
  const projectId = context.pick.chance(0.3) ? context.projectId() : null;
  const payload = { userId, ...secret, name: text(context.pick, 'token'), projectId };
  return { ...generatorFor(createManageToken, () => payload)(context), actor: userId };
};

export const tokenGenerators: readonly ProposalGenerator[] = [
  aToken,
  anExclusiveToken(createBackupToken),
  anExclusiveToken(createAuditToken),
  aManageToken,
  generatorFor(revokeTokenV1, pickToken),
  generatorFor(revokeToken, pickToken),
  generatorFor(recordTokenUse, (context) => ({ tokenIds: [pickToken(context).tokenId, pickToken(context).tokenId] })),
];

/** Extra weight, because token callers need an existing token and a cluster version that supports tokens. */
export const frequentTokenGenerators: readonly ProposalGenerator[] = Array.from({ length: 8 }, () => aToken);
