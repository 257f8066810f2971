import { defineCommand } from '../../../storage/consensus/command';
import type { OptionalNote } from '../../../storage/consensus/command-note';
import { type SchemaVersionRef, writeReferences } from '../schema.rules';
import { schemaCreator } from '../schemas.permissions';
import { type CreateSchema, createSchema } from './create-schema.command';

export interface CreateSchemaCycle extends OptionalNote {
  /** Schemas that reference each other in a cycle and therefore must be created together. */
  readonly schemas: readonly Omit<CreateSchema, 'note' | 'projectId'>[];
  /** The owning project of all the schemas. See `CreateSchema`. */
  readonly projectId?: string;
}

/** Creates the schemas of a reference cycle atomically, applying the rules of `createSchema` to each. */
export const createSchemaCycle = defineCommand<CreateSchemaCycle, { readonly schemas: readonly SchemaVersionRef[] }>({
  type: 'schema.create-circle',
  version: 1,
  since: 2,
  requires: schemaCreator,
  allowsApiTokens: true,
  apply(state, { schemas, projectId, note }, context) {
    for (const schema of schemas) createSchema.apply(state, { ...schema, references: [], projectId, note }, context);
    for (const { schemaId, references } of schemas) writeReferences(state, schemaId, references, context.index);
    return { schemas: schemas.map(({ schemaId }) => ({ schemaId, version: 1 })) };
  },
  audit: ({ schemas, projectId, note }, result) => ({
    subject: { type: 'schema', id: schemas[0]?.schemaId ?? '', projectId },
    summary: `create schemas ${schemas.map(({ name }) => name).join(', ')} together${note ? `: ${note}` : ''}`,
    versionAfter: result && 1,
  }),
});
