import type { Feature } from '../../storage/consensus/command.registry';
import { users } from '../users/users.table';
import { changeRole } from './commands/change-role.command';
import { grantRole } from './commands/grant-role.command';
import { setGroupRole } from './commands/set-group-role.command';
import { rolePermissions } from './roles.permissions';
import { groupRoles, roleOfUser, roles } from './roles.table';
import { teamMembers, teamReferences, teamRoles, teams } from './teams.table';

/**
 * The projects feature registers the reference to projects, and its own version of `revokeRole`, which also covers
 * environments.
 */
export const rolesFeature: Feature = {
  tables: [roles, groupRoles, teams, teamMembers, teamRoles],
  commands: [grantRole, changeRole, setGroupRole],
  references: [roleOfUser, ...teamReferences],
  permissions: rolePermissions,
  subjects: { role: (state, userId) => state.of(users).get(userId)?.email },
  tags: { Roles: 'Roles define what a user can do in a project.' },
  module: async () => (await import('./roles.module.js')).RolesModule,
};
