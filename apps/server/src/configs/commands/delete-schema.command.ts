import { checkPrecondition } from '../../common/http/precondition';
import { defineCommand } from '../../consensus/command';
import { hide } from '../../consensus/deletions/deletion.rules';
import { schemaDeleted } from '../../schemas/schema.events';
import { nameOfDeletedSchema, requireNotReferredTo, requireSchema } from '../../schemas/schema.rules';
import { schemaAdmin } from '../../schemas/schemas.permissions';
import { schemas } from '../../schemas/schemas.table';
import { requireUnused } from '../schema-change.rules';
import type { DeleteSchema, SchemaDeletion } from './delete-schema-at-once.command';
import { deleteSchemaAtOnce } from './delete-schema-at-once.command';

/**
 * Soft-deletes a schema. `restoreSchema` can restore it with its versions for one day, after which `removeSchema`
 * purges it.
 */
export const deleteSchema = defineCommand<DeleteSchema, SchemaDeletion>({
  ...deleteSchemaAtOnce,
  version: 3,
  since: 3,
  before: { command: deleteSchemaAtOnce, payload: (payload) => payload },
  requires: schemaAdmin,
  apply(state, payload, context) {
    const schema = requireSchema(state, payload.schemaId);
    checkPrecondition(schema, payload);
    const { id, name, version, projectId } = schema;
    requireUnused(state, id, context);
    requireNotReferredTo(state, id);
    const freed = { name: nameOfDeletedSchema(id), schemaUri: null, modIndex: context.index };
    state.of(schemas).put({ ...schema, ...freed });
    hide(state, schemas, schema, context);
    state.emit(schemaDeleted({ schemaId: id }));
    return { name, version, ...(projectId && { projectId }) };
  },
});
