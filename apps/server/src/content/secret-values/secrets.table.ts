import {
  defineTable,
  deletedWith,
  type ReferenceDefinition,
  stamps,
} from '../../storage/consensus/state/table-definition';
import type { ProjectEntity } from '../../access/projects/project.entity';
import { deletedWithProject, projects } from '../../access/projects/projects.table';
import { changeRequests } from '../pending-changes/change-request.table';
import { KeptSecretEntity } from './kept-secret.entity';
import { PendingSecretEntity } from './pending-secret.entity';
import { SecretEntity } from './secret.entity';
import { SecretSourceEntity } from './secret-source.entity';

export const secrets = defineTable<SecretEntity>()({
  name: 'secrets',
  entity: SecretEntity,
  originalColumns: ['projectId', 'name', 'version', 'sealed', ...stamps],
  key: ['projectId', 'name'],
  indexes: { byProject: ['projectId'] },
  // Only a new secret counts, because a rotation must always pass.
  budgeted: {},
});

export const secretProjectRef: ReferenceDefinition<SecretEntity, ProjectEntity> = {
  from: secrets,
  index: 'byProject',
  to: projects,
  onDelete: 'cascade',
};

export const keptSecrets = defineTable<KeptSecretEntity>()({
  name: 'kept_secrets',
  entity: KeptSecretEntity,
  originalColumns: ['projectId', 'name', 'version', 'sealed', 'expiresAt', 'modIndex'],
  key: ['projectId', 'name'],
  indexes: { byProject: ['projectId'] },
});

export const keptSecretProjectRef: ReferenceDefinition<KeptSecretEntity, ProjectEntity> = {
  ...secretProjectRef,
  from: keptSecrets,
};

export const pendingSecrets = defineTable<PendingSecretEntity>()({
  name: 'pending_secrets',
  entity: PendingSecretEntity,
  originalColumns: ['requestId', 'projectId', 'name', 'sealed', 'modIndex'],
  key: ['requestId'],
  indexes: { byProject: ['projectId'], byRequest: ['requestId'] },
});

/** Closing a change request deletes its row, and with it the pending value. */
export const pendingSecretRequestRef = deletedWith(changeRequests, 'byRequest')(pendingSecrets);

export const secretSources = defineTable<SecretSourceEntity>()({
  name: 'secret_sources',
  entity: SecretSourceEntity,
  originalColumns: ['projectId', 'sourceProjectId', 'modIndex'],
  key: ['projectId', 'sourceProjectId'],
  indexes: { byProject: ['projectId'] },
});

export const secretSourceProjectRef = deletedWithProject(secretSources);
