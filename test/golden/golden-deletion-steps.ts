import { createConfig } from '../../apps/server/src/content/configs/commands/create-config.command';
import { hardDeleteSchema } from '../../apps/server/src/content/configs/commands/hard-delete-schema.command';
import { createEnvironment } from '../../apps/server/src/changes/environments/commands/create-environment.command';
import { createProject } from '../../apps/server/src/access/projects/commands/create-project.command';
import { deleteProject } from '../../apps/server/src/access/projects/commands/delete-project.command';
import { purgeProjectRows } from '../../apps/server/src/access/projects/commands/purge-project-rows.command';
import { removeProject } from '../../apps/server/src/access/projects/commands/remove-project.command';
import { restoreProject } from '../../apps/server/src/access/projects/commands/restore-project.command';
import { createSchema } from '../../apps/server/src/content/schemas/commands/create-schema.command';
import { type GoldenStep, step } from './golden-step';

const hashes = (id: string) => ({ apiKeyHash: `key of ${id}`, apiKeyHint: 'Hint' });
const project = (projectId: string, name = projectId) => ({ projectId, name, description: 'Ω', ...hashes(projectId) });
const environment = (environmentId: string, name: string) => ({
  projectId: 'attic',
  environmentId,
  name,
  description: null,
  ...hashes(environmentId),
});
const schema = {
  schemaId: 'box',
  name: 'schema box',
  description: null,
  schemaUri: null,
  content: 'true',
  draft: '2020-12',
  references: [],
  closure: [],
};
const config = (projectId: string, key: string, content: string) => ({
  projectId,
  key,
  content,
  schemaId: 'box',
  closure: [{ schemaId: 'box', version: 1 }],
});
const target = (projectId: string) => ({ projectId, ifMatch: null });
const anyVersion = { expectedVersion: null, ifMatch: null };
const later = { at: Date.UTC(2027, 0, 1) };

export const deletionSteps: readonly GoldenStep[] = [
  step('attic', createProject, project('attic'), 'root'),
  step('attic-cellar', createEnvironment, environment('cellar', 'cellar'), 'root'),
  step('attic-loft', createEnvironment, environment('loft', 'loft'), 'root'),
  step('attic-schema', createSchema, schema, 'root'),
  step('attic-config', createConfig, config('attic', 'a', '1'), 'root'),
  step('cellar-config', createConfig, config('cellar', 'a', '3'), 'root'),
  step('loft-delete', deleteProject, target('loft'), 'root'),
  step('attic-delete-unseen', deleteProject, target('attic'), 'bob'),
  step('attic-delete', deleteProject, target('attic'), 'root'),
  step('attic-delete-again', deleteProject, target('attic'), 'root'),
  step('attic-config-unseen', createConfig, config('attic', 'd', '4'), 'root'),
  step('attic-schema-delete', hardDeleteSchema, { schemaId: 'box', ...anyVersion }, 'root'),
  step('attic-again', createProject, project('attic-2', 'attic'), 'root'),
  step('attic-restore-unseen', restoreProject, { projectId: 'attic' }, 'bob'),
  step('attic-restore-taken', restoreProject, { projectId: 'attic' }, 'root'),
  step('loft-restore-without-parent', restoreProject, { projectId: 'loft' }, 'root'),
  step('attic-restore', restoreProject, { projectId: 'attic', name: 'old attic' }, 'root'),
  step('loft-restore', restoreProject, { projectId: 'loft' }, 'root'),
  step('attic-delete-for-good', deleteProject, target('attic'), 'root'),
  step('attic-remove-part-early', purgeProjectRows, { projectId: 'attic' }),
  step('attic-remove-early', removeProject, { projectId: 'attic' }),
  step('attic-restore-late', restoreProject, { projectId: 'attic' }, { actor: 'root', ...later }),
  step('attic-remove-before-environments', removeProject, { projectId: 'attic' }),
  step('cellar-remove-part', purgeProjectRows, { projectId: 'cellar' }),
  step('cellar-remove', removeProject, { projectId: 'cellar' }),
  step('loft-remove', removeProject, { projectId: 'loft' }),
  step('attic-remove-part', purgeProjectRows, { projectId: 'attic' }),
  step('attic-remove', removeProject, { projectId: 'attic' }),
  step('attic-schema-delete-unused', hardDeleteSchema, { schemaId: 'box', ...anyVersion }, 'root'),
];
