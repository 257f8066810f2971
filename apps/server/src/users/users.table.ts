import { defineTable, stamps } from '../consensus/state/table-definition';
import { UserEntity } from './user.entity';

export const users = defineTable<UserEntity>()({
  name: 'users',
  entity: UserEntity,
  originalColumns: ['id', 'email', 'name', 'passwordHash', 'isAdmin', ...stamps],
  key: ['id'],
  unique: { email: ['email'] },
  indexes: { byAdmin: ['isAdmin'] },
  isRestorable: true,
});
