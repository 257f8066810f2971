// Teams share no table with SSO groups: every sign-in rewrites `user_groups`, and any string can be a group's name.
import { deletedWith, defineTable, stamps } from '../../storage/consensus/state/table-definition';
import { deletedWithUser } from '../users/users.table';
import { TeamEntity, TeamMemberEntity, TeamRoleEntity } from './team.entity';

export const teams = defineTable<TeamEntity>()({
  name: 'teams',
  entity: TeamEntity,
  originalColumns: ['id', 'name', ...stamps],
  key: ['id'],
  unique: { name: ['name'] },
});

export const teamMembers = defineTable<TeamMemberEntity>()({
  name: 'team_members',
  entity: TeamMemberEntity,
  originalColumns: ['teamId', 'userId', 'modIndex'],
  key: ['teamId', 'userId'],
  indexes: { byTeam: ['teamId'], byUser: ['userId'] },
  cachedIndexes: ['byUser'],
});

export const teamRoles = defineTable<TeamRoleEntity>()({
  name: 'team_roles',
  entity: TeamRoleEntity,
  originalColumns: ['projectId', 'teamId', 'role', ...stamps],
  key: ['projectId', 'teamId'],
  indexes: { byProject: ['projectId'], byTeam: ['teamId'] },
  cachedIndexes: ['byProject'],
});

const deletedWithTeam = deletedWith(teams, 'byTeam');

export const teamReferences = [deletedWithTeam(teamMembers), deletedWithUser(teamMembers), deletedWithTeam(teamRoles)];
