import { api, dataOf } from '../../api/client';
import { persistently } from '../../api/persistent-write';
import type { Deleted } from '../../shell/bring-back';

/** Restoring a project also restores its environments. */
export const deletedProject = ({ id, name }: Pick<Deleted, 'id' | 'name'>): Deleted => ({
  ...{ id, name, changes: [['projects'], ['me'], ['project']] },
  restore: (given) =>
    persistently((header) =>
      dataOf(
        api.POST('/v1/projects/{projectId}/restore', {
          params: { path: { projectId: id }, header },
          body: { ...(given !== undefined && { name: given }) },
        }),
      ),
    ),
});
