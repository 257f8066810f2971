import { reject } from '../../../common/problems/rejected';
import { defineCommand, theSystem } from '../../../storage/consensus/command';
import { purgeRow, requireRestoreWindowPassed } from '../../../storage/consensus/deletions/deletion.rules';
import { schemaReferences, schemas } from '../schemas.table';

/** Purges a deleted schema whose restore window has ended. Its versions stay in the history. */
export const removeSchema = defineCommand<{ readonly schemaId: string }, { readonly name: string }>({
  type: 'schema.remove',
  version: 1,
  since: 3,
  requires: theSystem,
  apply(state, { schemaId }, { at }) {
    const { name } = requireRestoreWindowPassed(state, schemas, schemaId, { at, missing: 'schema-not-found' });
    const [reference] = state.withDeleted(schemaReferences).list('byReferred', [schemaId]);
    if (reference) reject('schema-in-use', 'A schema that was deleted before still refers to it.');
    purgeRow(state, schemas, schemaId);
    return { name };
  },
  audit: ({ schemaId }, result) => ({
    subject: { type: 'schema', id: schemaId },
    summary: result ? `remove deleted schema ${result.name} for good` : 'remove a deleted schema',
  }),
});
