import type { ApplyChangeset } from '../../apps/server/src/changes/changesets/changeset-payload';
import { applyChangesetV2 } from '../../apps/server/src/changes/changesets/commands/apply-changeset.command';
import { createConfig } from '../../apps/server/src/content/configs/commands/create-config.command';
import { deleteConfig } from '../../apps/server/src/content/configs/commands/delete-config.command';
import { rollbackConfig } from '../../apps/server/src/content/configs/commands/rollback-config.command';
import { updateConfig } from '../../apps/server/src/content/configs/commands/update-config.command';
import { createEnvironment } from '../../apps/server/src/changes/environments/commands/create-environment.command';
import { hardDeleteProject } from '../../apps/server/src/access/projects/commands/hard-delete-project.command';
import { updateProject } from '../../apps/server/src/access/projects/commands/update-project.command';
import { grantRole } from '../../apps/server/src/access/roles/commands/grant-role.command';
import { revokeRole } from '../../apps/server/src/access/roles/commands/revoke-role.command';
import { type GoldenStep, step } from './golden-step';

const environment = (environmentId: string, name = environmentId, projectId = 'shop') => ({
  projectId,
  environmentId,
  name,
  description: 'Ω',
  apiKeyHash: `key of ${environmentId}`,
  apiKeyHint: 'Hint',
});
const target = { projectId: 'production', key: 'http.port' };
const validated = (content: string) => ({
  ...target,
  content,
  schemaId: 'port',
  closure: [{ schemaId: 'port', version: 2 }],
});
const precondition = (expectedVersion: number | null) => ({ expectedVersion, ifMatch: null });
const promotion = (changesetId: string, item: object): ApplyChangeset => ({
  changesetId,
  title: 'Promotion',
  note: null,
  reverts: null,
  reads: ['shop'],
  items: [item] as unknown as ApplyChangeset['items'],
});
const promotedCreate = { ...validated('8'), operation: 'create', expectedVersion: null, baseVersion: 7 };
const promotedUpdate = {
  ...validated('9'),
  operation: 'update',
  ...precondition(2),
  namesSchema: false,
  baseVersion: 8,
};
const promotedDelete = { ...target, operation: 'delete', ...precondition(4), baseVersion: 9 };

export const environmentSteps: readonly GoldenStep[] = [
  step('role-before-environments', grantRole, { projectId: 'shop', userId: 'bob', role: 'editor' }, 'root'),
  step('environment', createEnvironment, environment('production'), 'root'),
  step('environment-two', createEnvironment, environment('staging'), 'root'),
  step('environment-taken', createEnvironment, environment('other', 'staging'), 'root'),
  step('environment-by-editor', createEnvironment, environment('other'), 'bob'),
  step('environment-in-environment', createEnvironment, environment('other', 'other', 'staging'), 'root'),
  step('environment-rename', updateProject, { projectId: 'staging', name: 'Test Ω', ifMatch: null }, 'root'),
  step('environment-name-taken', updateProject, { projectId: 'staging', name: 'production', ifMatch: null }, 'root'),
  step('promotion', applyChangesetV2, promotion('first', promotedCreate), 'root'),
  step('environment-config', updateConfig, { ...validated('7'), ...precondition(1), namesSchema: false }, 'bob'),
  step('promotion-again', applyChangesetV2, promotion('second', promotedUpdate), 'bob'),
  step(
    'environment-rollback',
    rollbackConfig,
    { ...validated('8'), ...precondition(3), targetVersion: 1, baseVersion: 7 },
    'root',
  ),
  step('promotion-of-deletion', applyChangesetV2, promotion('third', promotedDelete), 'root'),
  step('environment-config-own', createConfig, { ...validated('6'), baseVersion: null }, 'root'),
  step('environment-config-delete', deleteConfig, { ...target, ...precondition(6) }, 'root'),
  step('parent-delete', hardDeleteProject, { projectId: 'shop', ifMatch: null }, 'root'),
  step('revoke-everywhere', revokeRole, { projectId: 'shop', userId: 'bob', ifMatch: null }, 'root'),
  step('promotion-unseen', applyChangesetV2, promotion('fourth', promotedDelete), 'bob'),
  step('environment-delete-unseen', hardDeleteProject, { projectId: 'staging', ifMatch: null }, 'bob'),
  step('environment-delete', hardDeleteProject, { projectId: 'staging', ifMatch: null }, 'root'),
];
