import type { ApplyChangeset } from '../../apps/server/src/changes/changesets/changeset-payload';
import { applyChangesetV2 } from '../../apps/server/src/changes/changesets/commands/apply-changeset.command';
import { createConfig } from '../../apps/server/src/content/configs/commands/create-config.command';
import { updateConfig } from '../../apps/server/src/content/configs/commands/update-config.command';
import { createProject } from '../../apps/server/src/access/projects/commands/create-project.command';
import { createBackupToken } from '../../apps/server/src/access/tokens/commands/create-backup-token.command';
import { createToken } from '../../apps/server/src/access/tokens/commands/create-token.command';
import { recordTokenUse } from '../../apps/server/src/access/tokens/commands/record-token-use.command';
import { revokeToken, revokeTokenV1 } from '../../apps/server/src/access/tokens/commands/revoke-token.command';
import { type GoldenStep, step } from './golden-step';

const token = (tokenId: string, ttlMs = 3_600_000, userId = 'root') => ({
  userId,
  tokenId,
  name: `The "${tokenId}"`,
  tokenHash: `hash of ${tokenId}`,
  ttlMs,
  projectId: 'shop',
  role: 'editor' as const,
});
const rootToken = (tokenId: string) => ({ userId: 'root', tokenId });
const config = {
  projectId: 'shop',
  key: 'of.a.program',
  schemaId: 'port',
  closure: [{ schemaId: 'port', version: 2 }],
};
const precondition = (expectedVersion: number) => ({ expectedVersion, ifMatch: null, namesSchema: false });
const change = (content: string, expectedVersion: number) => ({ ...config, content, ...precondition(expectedVersion) });
const changesetIn = (...projectIds: readonly string[]): ApplyChangeset => ({
  changesetId: `in ${projectIds.join()}`,
  title: 'By a program',
  note: null,
  reverts: null,
  items: projectIds.map((projectId) => ({ operation: 'update', ...change('3', 2), projectId })),
});
const withToken = (tokenId: string) => ({ actor: 'root', token: tokenId });

/** Covers the permissions, restrictions and lifecycle of API tokens. */
export const tokenSteps: readonly GoldenStep[] = [
  step('token', createToken, token('ci'), 'root'),
  step('token-taken', createToken, { ...token('other'), name: 'The "ci"' }, 'root'),
  step('token-for-somebody-else', createToken, token('other', 1, 'bob'), 'root'),
  step('token-short', createToken, token('short', 1), 'root'),
  step('token-config', createConfig, { ...config, content: '1' }, 'root'),
  step('token-used', updateConfig, change('2', 1), withToken('ci')),
  step('token-changeset', applyChangesetV2, changesetIn('shop'), withToken('ci')),
  step('token-changeset-elsewhere', applyChangesetV2, changesetIn('shop', 'stock'), withToken('ci')),
  step('token-role', createConfig, { ...config, key: 'more', content: '1' }, withToken('ci')),
  step('token-expired', updateConfig, change('4', 3), withToken('short')),
  step(
    'token-closed',
    createProject,
    { projectId: 'new', name: 'new', description: null, apiKeyHash: '-', apiKeyHint: '-' },
    withToken('ci'),
  ),
  step('token-note', recordTokenUse, { tokenIds: ['ci', 'gone'] }),
  step('token-revoke', revokeTokenV1, rootToken('ci'), 'root'),
  step('token-revoke-again', revokeTokenV1, rootToken('ci'), 'root'),
  step('token-revoked', updateConfig, change('4', 3), withToken('ci')),
];

const backupToken = { ...rootToken('backup'), name: 'Nightly backup', tokenHash: 'hash of backup', ttlMs: 3_600_000 };

export const backupTokenSteps: readonly GoldenStep[] = [
  step('backup-token', createBackupToken, backupToken, 'root'),
  step('backup-token-taken', createBackupToken, { ...backupToken, tokenId: 'other' }, 'root'),
  step('backup-token-writes', updateConfig, change('4', 3), withToken('backup')),
];

export const tokenRevocationSteps: readonly GoldenStep[] = [
  step('token-revoke-v2', revokeToken, rootToken('backup'), 'root'),
  step('token-revoke-v2-again', revokeToken, rootToken('backup'), 'root'),
];
