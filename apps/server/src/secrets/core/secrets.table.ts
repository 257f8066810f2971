import type { ReferenceDefinition } from '../../consensus/state/table-definition';
import { defineTable, stamps } from '../../consensus/state/table-definition';
import type { ProjectEntity } from '../../projects/project.entity';
import { projects } from '../../projects/projects.table';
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
