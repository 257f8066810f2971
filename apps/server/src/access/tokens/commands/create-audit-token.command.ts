import { defineCommand } from '../../../storage/consensus/command';
import { self } from '../../users/users.permissions';
import { requireToken, tokenSubject, type TokenView, toTokenView } from '../token.rules';
import { tokens } from '../tokens.table';
import { type CreateBackupToken, createBackupToken } from './create-backup-token.command';

/** Like a backup token, an audit token belongs to a system administrator and has no limit of project or role. */
export const createAuditToken = defineCommand<CreateBackupToken, TokenView>({
  type: 'token.create-audit',
  version: 1,
  since: 9,
  requires: self,
  apply(state, payload, context) {
    const { userId, id } = createBackupToken.apply(state, payload, context);
    return toTokenView(state.of(tokens).put({ ...requireToken(state, userId, id), scope: 'audit' }));
  },
  audit: (payload) => ({
    subject: tokenSubject(payload),
    summary: `create audit token ${JSON.stringify(payload.name)}`,
  }),
});
