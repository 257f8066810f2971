import type { ReferenceDefinition } from '../../storage/consensus/state/table-definition';
import { defineTable } from '../../storage/consensus/state/table-definition';
import type { UserEntity } from './user.entity';
import { UserGroupEntity } from './user-group.entity';
import { users } from './users.table';

export const userGroups = defineTable<UserGroupEntity>()({
  name: 'user_groups',
  entity: UserGroupEntity,
  originalColumns: ['userId', 'group', 'isAdmin', 'modIndex'],
  key: ['userId', 'group'],
  indexes: { byUser: ['userId'], byGroup: ['group'] },
});

export const groupOfUser: ReferenceDefinition<UserGroupEntity, UserEntity> = {
  from: userGroups,
  index: 'byUser',
  to: users,
  onDelete: 'cascade',
};
