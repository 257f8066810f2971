import { parseStored } from '@config-guardian/values';
import type { DeletionEntity } from '../consensus/deletions/deletion.entity';
import { deletedRows } from '../consensus/deletions/deletion.rules';
import type { StateView } from '../consensus/state/state';
import { declaredUri } from './schema-bundle';
import type { SchemaEntity } from './schema.entity';
import type { SchemaVersionRef } from './schema.rules';
import { versionOf } from './schema.rules';
import { schemaReferences, schemas } from './schemas.table';

/** A deleted schema with its original name and `$id`, which other schemas may have reused since. */
export interface DeletedSchema extends SchemaEntity {
  readonly references: readonly SchemaVersionRef[];
  readonly deletion: DeletionEntity;
}

/** Yields deleted schemas in ID order. */
export function* deletedSchemas(state: StateView, after?: string): Generator<DeletedSchema> {
  for (const { deletion, row } of deletedRows(state, schemas, after)) {
    const references = Array.from(state.withDeleted(schemaReferences).list('bySchema', [row.id]), ({ referredId }) =>
      state.withDeleted(schemas).get(referredId),
    ).flatMap((referred) => (referred ? [versionOf(referred)] : []));
    yield { ...row, name: deletion.name, schemaUri: declaredUri(parseStored(row.content)), references, deletion };
  }
}
