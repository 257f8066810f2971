import { defineCommand } from '../../../storage/consensus/command';
import type { OptionalNote } from '../../../storage/consensus/command-note';
import { stampCreation } from '../../../storage/consensus/stamp';
import { schemaCreated } from '../schema.events';
import {
  appendVersion,
  requireFreeName,
  requireFreeUri,
  requireUnchanged,
  type SchemaSummary,
  type SchemaVersionRef,
  summaryOf,
  writeReferences,
} from '../schema.rules';
import { schemaCreator } from '../schemas.permissions';
import { schemas } from '../schemas.table';

export interface CreateSchema extends OptionalNote {
  readonly schemaId: string;
  readonly name: string;
  readonly description: string | null;
  readonly content: string;
  readonly draft: string;
  readonly schemaUri: string | null;
  /** The IDs of the schemas that the content references directly. */
  readonly references: readonly string[];
  /** The versions of all schemas that the content references, transitively. */
  readonly closure: readonly SchemaVersionRef[];
  readonly projectId?: string;
}

export const createSchema = defineCommand<CreateSchema, SchemaSummary>({
  type: 'schema.create',
  version: 1,
  requires: schemaCreator,
  allowsApiTokens: true,
  apply(state, payload, context) {
    const { schemaId, name, description, content, draft, schemaUri, references, closure, projectId } = payload;
    requireFreeName(state, name);
    requireFreeUri(state, schemaUri);
    requireUnchanged(state, closure);
    const row = { id: schemaId, name, description, schemaUri, draft, version: 1, content, projectId };
    const schema = state.of(schemas).put({ ...row, ...stampCreation(context) });
    appendVersion(state, schema, payload);
    writeReferences(state, schemaId, references, context.index);
    state.emit(schemaCreated({ schema }));
    return summaryOf(state, schema);
  },
  audit: ({ schemaId, name, projectId }, result) => ({
    subject: { type: 'schema', id: schemaId, projectId },
    summary: `create schema ${name}`,
    versionAfter: result && 1,
  }),
});
