import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import type { WritableState } from '../../../storage/consensus/state/transaction';
import { checkProjectRole } from '../../projects/projects.permissions';
import type { RoleName } from '../../roles/role.entity';
import { self } from '../../users/users.permissions';
import { expiredRetentionMs, maxTokensPerUser, tokenSubject, type TokenView, toTokenView } from '../token.rules';
import { tokens } from '../tokens.table';

export interface CreateToken {
  readonly userId: string;
  readonly tokenId: string;
  readonly name: string;
  readonly tokenHash: string;
  readonly projectId: string | null;
  readonly role: RoleName | null;
  readonly ttlMs: number;
}

export const createToken = defineCommand<CreateToken, TokenView>({
  type: 'token.create',
  version: 1,
  since: 2,
  requires: self,
  apply(state, { userId, tokenId, name, tokenHash: hash, projectId, role, ttlMs }, context) {
    const { index, at: createdAt, atMs } = context;
    if (projectId !== null) checkProjectRole(state, context, { projectId }, 'viewer');
    pruneAndCheckLimits(state, userId, name, atMs);
    const expiresAt = new Date(atMs + ttlMs).toISOString();
    const fields = { id: tokenId, userId, name, hash, projectId, role, expiresAt };
    return toTokenView(state.of(tokens).put({ ...fields, lastUsedOn: null, createdAt, modIndex: index }));
  },
  audit: (payload) => {
    const { name, projectId, role } = payload;
    const limits = [
      role === null ? '' : ` with the role ${role}`,
      projectId === null ? '' : ` for project ${projectId}`,
    ];
    return { subject: tokenSubject(payload), summary: `create token ${JSON.stringify(name)}${limits.join('')}` };
  },
});

/**
 * Prunes the user's old tokens and enforces the limits. Names are unique per user because the audit log shows them, but
 * a new token may reuse the name of an expired one.
 */
export function pruneAndCheckLimits(state: WritableState, userId: string, name: string, atMs: number): void {
  const table = state.of(tokens);
  for (const token of table.list('byUser', [userId])) {
    const expiredForMs = atMs - Date.parse(token.expiresAt);
    if (expiredForMs >= expiredRetentionMs || (expiredForMs >= 0 && token.name === name)) table.delete(token.id);
    else if (token.name === name) reject('name-taken', 'You already have a token with this name.');
  }
  if ([...table.list('byUser', [userId])].length >= maxTokensPerUser)
    reject('too-many-tokens', `A user has at most ${maxTokensPerUser} tokens.`);
}
