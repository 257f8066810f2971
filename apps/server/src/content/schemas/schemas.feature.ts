import type { Feature } from '../../storage/consensus/command.registry';
import { withNote } from '../../storage/consensus/command-note';
import { createSchema } from './commands/create-schema.command';
import { createSchemaCycle } from './commands/create-schema-cycle.command';
import { holdSchema } from './commands/hold-schema.command';
import { removeSchema } from './commands/remove-schema.command';
import { restoreSchema } from './commands/restore-schema.command';
import { schemaPermissions } from './schemas.permissions';
import { referenceSourceRef, referenceTargetRef, schemaReferences, schemas, schemaVersions } from './schemas.table';

/** The commands that update or delete a schema also affect configs, so `configs/` registers them. */
export const schemasFeature: Feature = {
  tables: [schemas, schemaReferences, schemaVersions],
  commands: [createSchema, withNote(createSchema), createSchemaCycle, holdSchema, restoreSchema, removeSchema],
  references: [referenceSourceRef, referenceTargetRef],
  permissions: schemaPermissions,
  subjects: { schema: (state, schemaId) => state.of(schemas).get(schemaId)?.name },
  tags: { Schemas: 'JSON Schemas that configs are validated against.' },
  module: async () => (await import('./schemas.module.js')).SchemasModule,
};
