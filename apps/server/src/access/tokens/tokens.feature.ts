import type { Feature } from '../../storage/consensus/command.registry';
import { createAuditToken } from './commands/create-audit-token.command';
import { createBackupToken } from './commands/create-backup-token.command';
import { createManageToken } from './commands/create-manage-token.command';
import { createToken } from './commands/create-token.command';
import { recordTokenUse } from './commands/record-token-use.command';
import { revokeToken, revokeTokenV1 } from './commands/revoke-token.command';
import { tokenDirectory } from './token.rules';
import { tokenPermissions } from './tokens.permissions';
import { tokenOfProject, tokenOfUser, tokens } from './tokens.table';

export const tokensFeature: Feature = {
  tables: [tokens],
  commands: [
    createToken,
    createBackupToken,
    createManageToken,
    createAuditToken,
    revokeTokenV1,
    revokeToken,
    recordTokenUse,
  ],
  permissions: tokenPermissions,
  references: [tokenOfUser, tokenOfProject],
  tokens: tokenDirectory,
  subjects: { token: (state, tokenId) => state.of(tokens).get(tokenId)?.name },
  tags: { 'API tokens': 'API tokens let automation act on behalf of a user without logging in.' },
  module: async () => (await import('./tokens.module.js')).TokensModule,
};
