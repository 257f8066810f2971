import { api, dataOf } from '../../api/client';
import type { Restorable } from '../../shell/restore-deleted';

/** Describes how to restore a deleted project. Restoring it also restores its environments. */
export const toRestorableProject = ({ id, name }: Pick<Restorable, 'id' | 'name'>): Restorable => ({
  id,
  name,
  // Only a project without protection can be deleted.
  caveat: 'It is NOT protected. To require approvals, open Settings › Protection in each environment.',
  restore: (header, newName) =>
    dataOf(
      api.POST('/v1/projects/{projectId}/restore', {
        params: { path: { projectId: id }, header },
        body: { name: newName },
      }),
    ),
});
