import { reject } from '../../common/problems/rejected';
import { defineCommand } from '../../consensus/command';
import type { WritableState } from '../../consensus/state/transaction';
import { checkProjectRole } from '../../projects/projects.permissions';
import type { RoleName } from '../../roles/role.entity';
import { self } from '../../users/users.permissions';
import type { TokenView } from '../token.rules';
import { mostTokens, rememberedMs, tokenSubject, viewOfToken } from '../token.rules';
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
    makeRoom(state, userId, name, atMs);
    const expiresAt = new Date(atMs + ttlMs).toISOString();
    const about = { id: tokenId, userId, name, hash, projectId, role, expiresAt };
    return viewOfToken(state.of(tokens).put({ ...about, lastUsedOn: null, createdAt, modIndex: index }));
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
function makeRoom(state: WritableState, userId: string, name: string, atMs: number): void {
  const held = state.of(tokens);
  for (const token of held.list('byUser', [userId])) {
    const expiredForMs = atMs - Date.parse(token.expiresAt);
    if (expiredForMs >= rememberedMs || (expiredForMs >= 0 && token.name === name)) held.delete(token.id);
    else if (token.name === name) reject('name-taken', 'You already have a token with this name.');
  }
  if ([...held.list('byUser', [userId])].length >= mostTokens)
    reject('too-many-tokens', `A user has at most ${mostTokens} tokens.`);
}
