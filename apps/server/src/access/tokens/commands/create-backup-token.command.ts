import { defineCommand } from '../../../storage/consensus/command';
import { requireSystemAdmin, self } from '../../users/users.permissions';
import { tokenSubject, type TokenView, toTokenView } from '../token.rules';
import { tokens } from '../tokens.table';
import { type CreateToken, pruneAndCheckLimits } from './create-token.command';

export type CreateBackupToken = Omit<CreateToken, 'projectId' | 'role'>;

export const createBackupToken = defineCommand<CreateBackupToken, TokenView>({
  type: 'token.create-backup',
  version: 1,
  since: 4,
  requires: self,
  apply(state, { userId, tokenId: id, name, tokenHash: hash, ttlMs }, context) {
    const { index: modIndex, at: createdAt, atMs } = context;
    requireSystemAdmin(state, context);
    pruneAndCheckLimits(state, userId, name, atMs);
    const expiresAt = new Date(atMs + ttlMs).toISOString();
    const fields = { id, userId, name, hash, projectId: null, role: null, expiresAt };
    return toTokenView(state.of(tokens).put({ ...fields, scope: 'backup', lastUsedOn: null, createdAt, modIndex }));
  },
  audit: (payload) => ({
    subject: tokenSubject(payload),
    summary: `create backup token ${JSON.stringify(payload.name)}`,
  }),
});
