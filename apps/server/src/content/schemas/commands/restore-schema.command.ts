import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { requireRestorable } from '../../../storage/consensus/deletions/deletion.rules';
import { deletions } from '../../../storage/consensus/deletions/deletions.table';
import { stampChange } from '../../../storage/consensus/stamp';
import { schemaRestored } from '../schema.events';
import {
  requireRestorableNames,
  requireUnchanged,
  type SchemaSummary,
  type SchemaVersionRef,
  summaryOf,
  writeReferences,
} from '../schema.rules';
import { schemaAdmin } from '../schemas.permissions';
import { schemas } from '../schemas.table';

/** The schema's references may have changed since it was deleted, so it is validated like a new schema. */
export interface RestoreSchema {
  readonly schemaId: string;
  /** Defaults to the schema's previous name. */
  readonly name?: string;
  /** The version that was validated. */
  readonly version: number;
  readonly schemaUri: string | null;
  /** The IDs of the schemas that the content references directly. */
  readonly references: readonly string[];
  /** The versions of all schemas that the content references, transitively. */
  readonly closure: readonly SchemaVersionRef[];
}

/** Restores a soft-deleted schema at its last version. */
export const restoreSchema = defineCommand<RestoreSchema, SchemaSummary>({
  type: 'schema.restore',
  version: 1,
  since: 3,
  requires: schemaAdmin,
  allowsApiTokens: true,
  apply(state, { schemaId, name: requestedName, version, schemaUri, references, closure }, context) {
    const missing = 'schema-not-found';
    const { deletion, row } = requireRestorable(state, schemas, schemaId, { at: context.at, missing });
    // The schema was restored, updated and deleted again after validation.
    if (row.version !== version) reject('schema-changed');
    const name = requestedName ?? deletion.name;
    requireRestorableNames(state, name, schemaUri);
    requireUnchanged(state, closure);
    state.of(deletions).delete(schemaId);
    const schema = state.of(schemas).put({ ...row, name, schemaUri, ...stampChange(context) });
    writeReferences(state, schemaId, references, context.index);
    state.emit(schemaRestored({ schema }));
    return summaryOf(state, schema);
  },
  audit: ({ schemaId }, result) => ({
    subject: { type: 'schema', id: schemaId, projectId: result?.projectId },
    summary: result ? `bring schema ${result.name} back` : 'bring a deleted schema back',
    versionAfter: result?.version,
  }),
});
