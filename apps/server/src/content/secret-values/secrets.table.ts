import type { ReferenceDefinition } from '../../storage/consensus/state/table-definition';
import { defineTable, stamps } from '../../storage/consensus/state/table-definition';
import type { ProjectEntity } from '../../access/projects/project.entity';
import { projects } from '../../access/projects/projects.table';
import { SecretEntity } from './secret.entity';

export const secrets = defineTable<SecretEntity>()({
  name: 'secrets',
  entity: SecretEntity,
  originalColumns: ['projectId', 'name', 'version', 'sealed', ...stamps],
  key: ['projectId', 'name'],
  indexes: { byProject: ['projectId'] },
});

export const secretProjectRef: ReferenceDefinition<SecretEntity, ProjectEntity> = {
  from: secrets,
  index: 'byProject',
  to: projects,
  onDelete: 'cascade',
};
