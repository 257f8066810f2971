import { createProject } from '../../apps/server/src/access/projects/commands/create-project.command';
import { deleteProjectV3 } from '../../apps/server/src/changes/change-requests/commands/delete-project.command';
import { restoreProjectV2 } from '../../apps/server/src/changes/change-requests/commands/restore-project.command';
import { setProtection } from '../../apps/server/src/changes/change-requests/commands/set-protection.command';
import { applyChangeset } from '../../apps/server/src/changes/changesets/commands/apply-changeset.command';
import { eraseVersionsAndCopies } from '../../apps/server/src/changes/retention/commands/erase-copies.command';
import { createConfig } from '../../apps/server/src/content/configs/commands/create-config.command';
import { deleteConfig } from '../../apps/server/src/content/configs/commands/delete-config.command';
import { updateConfig } from '../../apps/server/src/content/configs/commands/update-config.command';
import { putSecret } from '../../apps/server/src/content/secrets/commands/put-secret.command';
import { linkConfig } from '../../apps/server/src/content/shares/commands/link-config.command';
import { shareConfig } from '../../apps/server/src/content/shares/commands/share-config.command';
import { unlinkConfig } from '../../apps/server/src/content/shares/commands/unlink-config.command';
import { unshareConfig } from '../../apps/server/src/content/shares/commands/unshare-config.command';
import { type GoldenStep, step } from './golden-step';

const [owner, orders, billing] = ['shares-owner', 'shares-orders', 'shares-billing'] as const;
const key = 'kafka';
const source = { projectId: owner, key };
const validated = { schemaId: 'any-login', closure: [{ schemaId: 'any-login', version: 1 }] };
const noPrecondition = { expectedVersion: null, ifMatch: null };
/** Beyond the end of the log, so a comparison or a validation is never stale. */
const checkedIndex = 1_000_000;
const withSecret = { content: '{"$secret":"token"}', secrets: '{"token":1}' };

const update = (projectId: string, fields: { readonly content: string; readonly key?: string }) =>
  ({ operation: 'update', projectId, key, ...validated, ...noPrecondition, namesSchema: false, ...fields }) as const;
const create = (name: string, projectId: string, configKey: string): GoldenStep =>
  step(name, createConfig, { projectId, key: configKey, ...validated, content: '1' }, 'root');
const share = (name: string, consumerId: string): GoldenStep =>
  step(name, shareConfig, { ...source, consumerId }, 'root');
const unshare = (name: string, consumerId: string): GoldenStep =>
  step(name, unshareConfig, { ...source, consumerId }, 'root');
const link = (name: string, projectId: string, isSameValue = false): GoldenStep =>
  step(name, linkConfig, { projectId, key, sourceProjectId: owner, isSameValue, checkedIndex }, 'root');
const protect = (name: string, projectId: string): GoldenStep =>
  step(name, setProtection, { projectId, approvals: 1, undoHours: 24, emergency: 'admin' }, 'root');

function putToken(name: string, version: number): GoldenStep {
  const secret = { projectId: owner, name: 'token', version, sealed: `a~token ${version}` };
  return step(name, putSecret, { ...secret, expectedVersion: null, checkedIndex }, 'root');
}

function erase(name: string, version: number): GoldenStep {
  const copiedVersions = [
    { projectId: billing, versions: [version + 1] },
    { projectId: orders, versions: [version] },
  ];
  const erasure = { ...source, versions: [version], dependencies: [], itemIndexes: [], checkedIndex, copiedVersions };
  return step(name, eraseVersionsAndCopies, erasure, 'root');
}

export const shareSteps: readonly GoldenStep[] = [
  ...[owner, orders, billing].map((projectId) => {
    const apiKey = { apiKeyHash: `key of ${projectId}`, apiKeyHint: 'Hint' };
    return step(projectId, createProject, { projectId, name: projectId, description: null, ...apiKey }, 'root');
  }),
  create('shares-source', owner, key),
  create('shares-same-value', billing, key),
  create('shares-own-config', orders, 'own'),
  link('link-not-shared', orders),
  share('share-with-itself', owner),
  share('share-config', orders),
  share('share-second', billing),
  link('link-config', orders),
  link('link-again', orders),
  link('link-another-value', billing),
  link('link-same-value', billing, true),
  step('shares-write-copy', updateConfig, update(orders, { content: '2' }), 'root'),
  step('shares-delete-source', deleteConfig, { ...source, ...noPrecondition }, 'root'),
  step('shares-delete-owner', deleteProjectV3, { projectId: owner, ifMatch: null }, 'root'),
  step('shares-write-source', updateConfig, update(owner, { content: '2' }), 'root'),
  putToken('shares-secret', 1),
  step(
    'shares-changeset',
    applyChangeset,
    {
      changesetId: 'shares-changeset',
      title: 'Use a secret',
      note: 'For all consumers.',
      reverts: null,
      items: [update(owner, withSecret), update(orders, { key: 'own', content: '2' })],
    },
    'root',
  ),
  step('shares-delete-consumer', deleteProjectV3, { projectId: billing, ifMatch: null }, 'root'),
  putToken('shares-rotation', 2),
  erase('erase-copies-current', 4),
  erase('erase-copies', 2),
  unshare('unshare-deleted-consumer', billing),
  unshare('unshare-again', billing),
  step('shares-restore-consumer', restoreProjectV2, { projectId: billing }, 'root'),
  share('share-third', billing),
  link('link-third', billing),
  protect('shares-protect-consumer-first', orders),
  protect('shares-protect-owner', owner),
  protect('shares-protect-consumer', orders),
  unshare('unshare-protected', orders),
  step('unlink-protected', unlinkConfig, { projectId: orders, key }, 'root'),
  step(
    'unlink-in-emergency',
    unlinkConfig,
    { projectId: orders, key, emergency: { id: 'shares-emergency', reason: 'Orders are down.' } },
    'root',
  ),
  link('link-protected-alone', orders),
];
