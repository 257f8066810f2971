import { checkPrecondition } from '../../../common/http/precondition';
import { defineCommand } from '../../../storage/consensus/command';
import { softDelete } from '../../../storage/consensus/deletions/deletion.rules';
import { schemaDeleted } from '../../schemas/schema.events';
import { nameOfDeletedSchema, requireUnreferenced, requireSchema } from '../../schemas/schema.rules';
import { schemaAdmin } from '../../schemas/schemas.permissions';
import { schemas } from '../../schemas/schemas.table';
import { requireUnused } from '../schema-changes/schema-change.rules';
import { type DeleteSchema, hardDeleteSchema, type SchemaDeletion } from './hard-delete-schema.command';

/**
 * Soft-deletes a schema. `restoreSchema` can restore it with its versions for one day, after which `removeSchema`
 * purges it.
 */
export const deleteSchema = defineCommand<DeleteSchema, SchemaDeletion>({
  ...hardDeleteSchema,
  version: 3,
  since: 3,
  requires: schemaAdmin,
  apply(state, payload, context) {
    const schema = requireSchema(state, payload.schemaId);
    checkPrecondition(schema, payload);
    const { id, name, version, projectId } = schema;
    requireUnused(state, id, context);
    requireUnreferenced(state, id);
    // Free the name and URI, so that a new schema can use them.
    const releasedNames = { name: nameOfDeletedSchema(id), schemaUri: null, modIndex: context.index };
    state.of(schemas).put({ ...schema, ...releasedNames });
    softDelete(state, schemas, schema, context);
    state.emit(schemaDeleted({ schemaId: id }));
    return { name, version, ...(projectId && { projectId }) };
  },
});
