import type { ApiSchemas } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { retryWrite } from '../../api/retry-write';
import type { Restorable } from '../../shell/restore-deleted';

export const deletedUser = ({ id, email }: Pick<ApiSchemas['UserDto'], 'id' | 'email'>): Restorable => ({
  id,
  name: email,
  nameLabel: 'New email',
  changes: [['users']],
  restore: (newEmail) =>
    retryWrite((header) =>
      dataOf(
        api.POST('/v1/users/{userId}/restore', {
          params: { path: { userId: id }, header },
          body: { ...(newEmail !== undefined && { email: newEmail }) },
        }),
      ),
    ),
});
