import { createProject } from '../../apps/server/src/access/projects/commands/create-project.command';
import { createAuditToken } from '../../apps/server/src/access/tokens/commands/create-audit-token.command';
import { createConfig } from '../../apps/server/src/content/configs/commands/create-config.command';
import { putSecret } from '../../apps/server/src/content/secrets/commands/put-secret.command';
import { type CopiedSecret, keepCopy } from '../../apps/server/src/content/shares/commands/keep-copy.command';
import { linkConfig } from '../../apps/server/src/content/shares/commands/link-config.command';
import { shareConfig } from '../../apps/server/src/content/shares/commands/share-config.command';
import { type GoldenStep, step } from './golden-step';

const [owner, projectId, key] = ['keep-owner', 'keep-consumer', 'kafka'];
/** Beyond the end of the log, so a comparison or a validation is never stale. */
const checkedIndex = 1_000_000;
const secret = { name: 'login', version: 1, sealed: 'a~login' };
const config = { key, schemaId: 'any-login', closure: [{ schemaId: 'any-login', version: 1 }] };
const content = { content: '{"$secret":"login"}', secrets: '{"login":1}' };

const link = (name: string): GoldenStep =>
  step(name, linkConfig, { projectId, key, sourceProjectId: owner, isSameValue: true, checkedIndex }, 'root');
const keep = (name: string, copied: CopiedSecret, index = checkedIndex): GoldenStep =>
  step(name, keepCopy, { projectId, key, secrets: [copied], checkedIndex: index }, 'root');

export const keepSteps: readonly GoldenStep[] = [
  ...[owner, projectId].map((id) => {
    const apiKey = { apiKeyHash: `key of ${id}`, apiKeyHint: 'hint' };
    return step(id, createProject, { projectId: id, name: id, description: null, ...apiKey }, 'root');
  }),
  step('keep-secret', putSecret, { projectId: owner, ...secret, expectedVersion: null, checkedIndex }, 'root'),
  step('keep-source', createConfig, { projectId: owner, ...config, ...content }, 'root'),
  step('keep-share', shareConfig, { projectId: owner, key, consumerId: projectId }, 'root'),
  keep('keep-not-linked', secret),
  link('keep-link'),
  keep('keep-stale', secret, 1),
  keep('keep-copy', secret),
  link('keep-link-again'),
  keep('keep-another-value', { name: 'login', version: 1, isSameValue: false }),
  keep('keep-same-value', { name: 'login', version: 1, isSameValue: true }),
];

const token = { userId: 'root', tokenId: 'audit', name: 'Audit', tokenHash: 'hash of audit', ttlMs: 3_600_000 };

export const auditTokenSteps: readonly GoldenStep[] = [
  step('audit-token', createAuditToken, token, 'root'),
  step('audit-token-taken', createAuditToken, { ...token, tokenId: 'other' }, 'root'),
  step(
    'audit-token-writes',
    createConfig,
    { projectId: owner, ...config, key: 'other', content: '1' },
    { actor: 'root', token: 'audit' },
  ),
];
