import type { Shapes } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { persistently } from '../../api/persistent-write';
import type { Deleted } from '../../shell/bring-back';

export const deletedUser = ({ id, email }: Pick<Shapes['UserDto'], 'id' | 'email'>): Deleted => ({
  ...{ id, name: email, newName: 'New email', changes: [['users']] },
  restore: (given) =>
    persistently((header) =>
      dataOf(
        api.POST('/v1/users/{userId}/restore', {
          params: { path: { userId: id }, header },
          body: { ...(given !== undefined && { email: given }) },
        }),
      ),
    ),
});
