import type { ReferenceDefinition } from '../../storage/consensus/state/table-definition';
import { defineTable } from '../../storage/consensus/state/table-definition';
import type { ProjectEntity } from '../projects/project.entity';
import { projects } from '../projects/projects.table';
import type { UserEntity } from '../users/user.entity';
import { users } from '../users/users.table';
import { TokenEntity } from './token.entity';

export const tokens = defineTable<TokenEntity>()({
  name: 'tokens',
  entity: TokenEntity,
  originalColumns: [
    'id',
    'userId',
    'name',
    'hash',
    'projectId',
    'role',
    'expiresAt',
    'lastUsedOn',
    'createdAt',
    'modIndex',
  ],
  key: ['id'],
  indexes: { byUser: ['userId'], byProject: ['projectId'], byHash: ['hash'] },
});

export const tokenOfUser: ReferenceDefinition<TokenEntity, UserEntity> = {
  from: tokens,
  index: 'byUser',
  to: users,
  onDelete: 'cascade',
  deletesImmediately: true,
};

export const tokenOfProject: ReferenceDefinition<TokenEntity, ProjectEntity> = {
  from: tokens,
  index: 'byProject',
  to: projects,
  onDelete: 'cascade',
};
