import type { ReferenceDefinition } from '../../storage/consensus/state/table-definition';
import { defineTable, stamps } from '../../storage/consensus/state/table-definition';
import type { UserEntity } from '../users/user.entity';
import { users } from '../users/users.table';
import { GroupRoleEntity } from './group-role.entity';
import { RoleEntity } from './role.entity';

export const roles = defineTable<RoleEntity>()({
  name: 'roles',
  entity: RoleEntity,
  originalColumns: ['projectId', 'userId', 'role', ...stamps],
  key: ['projectId', 'userId'],
  indexes: { byProject: ['projectId'], byUser: ['userId'] },
});

export const groupRoles = defineTable<GroupRoleEntity>()({
  name: 'group_roles',
  entity: GroupRoleEntity,
  originalColumns: ['projectId', 'group', 'role', ...stamps],
  key: ['projectId', 'group'],
  indexes: { byProject: ['projectId'], byGroup: ['group'] },
});

export const roleOfUser: ReferenceDefinition<RoleEntity, UserEntity> = {
  from: roles,
  index: 'byUser',
  to: users,
  onDelete: 'cascade',
};
