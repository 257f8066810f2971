import { checkPrecondition, type Precondition } from '../../../common/http/precondition';
import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import type { OptionalNote } from '../../../storage/consensus/command-note';
import { schemaDeleted } from '../../schemas/schema.events';
import { requireUnreferenced, requireSchema } from '../../schemas/schema.rules';
import { schemaReferences, schemas } from '../../schemas/schemas.table';
import { systemAdmin } from '../../../access/users/users.permissions';
import { requireNoConfigs } from '../schema-changes/schema-change.rules';

export interface DeleteSchema extends Precondition, OptionalNote {
  readonly schemaId: string;
}

export interface SchemaDeletion {
  readonly name: string;
  readonly version: number;
  /** The owning project, if any. */
  readonly projectId?: string | null;
}

/**
 * Deletes a schema immediately. Only logs of older releases contain it. The schema's versions stay in the
 * history.
 */
export const hardDeleteSchema = defineCommand<DeleteSchema, SchemaDeletion>({
  type: 'schema.delete',
  version: 1,
  requires: systemAdmin,
  allowsApiTokens: true,
  apply(state, payload) {
    const { schemaId } = payload;
    const { name, version, ...schema } = requireSchema(state, schemaId);
    checkPrecondition({ ...schema, version }, payload);
    requireNoConfigs(state, schemaId);
    requireUnreferenced(state, schemaId);
    // This command may have been in flight while the cluster was upgraded and another schema was soft-deleted.
    const [deletedReference] = state.withDeleted(schemaReferences).list('byReferred', [schemaId]);
    if (deletedReference) reject('schema-in-use', 'A deleted schema that can be brought back refers to it.');
    state.of(schemas).delete(schemaId);
    state.emit(schemaDeleted({ schemaId }));
    return { name, version };
  },
  audit: ({ schemaId }, result) => ({
    subject: { type: 'schema', id: schemaId, projectId: result?.projectId },
    summary: result ? `delete schema ${result.name}` : 'delete schema',
    versionBefore: result?.version,
  }),
});
