import { api, dataOf } from '../../api/client';
import { persistently } from '../../api/persistent-write';
import type { Deleted } from '../../shell/bring-back';

/** Restoring a schema also restores its versions. */
export const deletedSchema = ({ id, name }: Pick<Deleted, 'id' | 'name'>): Deleted => ({
  ...{ id, name, changes: [['schemas'], ['schema', id]] },
  restore: (given) =>
    persistently((header) =>
      dataOf(
        api.POST('/v1/schemas/{schemaId}/restore', {
          params: { path: { schemaId: id }, header },
          body: { ...(given !== undefined && { name: given }) },
        }),
      ),
    ),
});
