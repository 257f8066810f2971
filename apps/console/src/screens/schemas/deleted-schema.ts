import { api, dataOf } from '../../api/client';
import type { Restorable } from '../../shell/restore-deleted';

/** Describes how to restore a deleted schema. Restoring it also restores its versions. */
export const toRestorableSchema = ({ id, name }: Pick<Restorable, 'id' | 'name'>): Restorable => ({
  id,
  name,
  restore: (header, newName) =>
    dataOf(
      api.POST('/v1/schemas/{schemaId}/restore', {
        params: { path: { schemaId: id }, header },
        body: { name: newName },
      }),
    ),
});
