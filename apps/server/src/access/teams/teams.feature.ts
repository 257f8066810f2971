import type { Feature } from '../../storage/consensus/command.registry';
import { teams } from '../roles/teams.table';
import { addTeamMember } from './commands/add-team-member.command';
import { createTeam } from './commands/create-team.command';
import { deleteTeam } from './commands/delete-team.command';
import { removeTeamMember } from './commands/remove-team-member.command';
import { revokeTeamRole } from './commands/revoke-team-role.command';
import { setTeamRole } from './commands/set-team-role.command';

/** The tables are registered by the roles feature, because every permission check reads them. */
export const teamsFeature: Feature = {
  commands: [createTeam, deleteTeam, addTeamMember, removeTeamMember, setTeamRole, revokeTeamRole],
  subjects: { team: (state, teamId) => state.of(teams).get(teamId)?.name },
  tags: { Teams: 'A team is a named set of users. It can have roles in projects, and be an approver.' },
  module: async () => (await import('./teams.module.js')).TeamsModule,
};
