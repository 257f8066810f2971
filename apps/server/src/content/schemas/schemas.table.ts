import {
  defineHistory,
  defineTable,
  type ReferenceDefinition,
  stamps,
} from '../../storage/consensus/state/table-definition';
import { SchemaReferenceEntity } from './schema-reference.entity';
import { SchemaVersionEntity } from './schema-version.entity';
import { SchemaEntity } from './schema.entity';

export const schemas = defineTable<SchemaEntity>()({
  name: 'schemas',
  entity: SchemaEntity,
  originalColumns: ['id', 'name', 'description', 'schemaUri', 'draft', 'version', 'content', ...stamps],
  key: ['id'],
  unique: { name: ['name'], schemaUri: ['schemaUri'] },
  isRestorable: true,
  budgeted: { contentColumn: 'content' },
});

export const schemaReferences = defineTable<SchemaReferenceEntity>()({
  name: 'schema_references',
  entity: SchemaReferenceEntity,
  originalColumns: ['schemaId', 'referredId', 'modIndex'],
  key: ['schemaId', 'referredId'],
  indexes: { bySchema: ['schemaId'], byReferred: ['referredId'] },
});

export const schemaVersions = defineHistory<SchemaVersionEntity>({
  name: 'schema_versions',
  entity: SchemaVersionEntity,
  key: ['schemaId', 'version'],
});

export const referenceSourceRef: ReferenceDefinition<SchemaReferenceEntity, SchemaEntity> = {
  from: schemaReferences,
  index: 'bySchema',
  to: schemas,
  onDelete: 'cascade',
};

export const referenceTargetRef: ReferenceDefinition<SchemaReferenceEntity, SchemaEntity> = {
  from: schemaReferences,
  index: 'byReferred',
  to: schemas,
  onDelete: 'restrict',
};
