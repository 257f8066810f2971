import { api, dataOf } from '../../api/client';
import { retryWrite } from '../../api/retry-write';
import type { Restorable } from '../../shell/restore-deleted';

/** Describes how to restore a deleted schema. Restoring it also restores its versions. */
export const toRestorableSchema = ({ id, name }: Pick<Restorable, 'id' | 'name'>): Restorable => ({
  id,
  name,
  restore: (newName) =>
    retryWrite((header) =>
      dataOf(
        api.POST('/v1/schemas/{schemaId}/restore', {
          params: { path: { schemaId: id }, header },
          body: { ...(newName !== undefined && { name: newName }) },
        }),
      ),
    ),
});
