import { defineCommand } from '../../../storage/consensus/command';
import { isTeamMember, requireTeam } from '../../roles/team.rules';
import { teamMembers } from '../../roles/teams.table';
import { requireUser } from '../../users/user.rules';
import { systemAdmin } from '../../users/users.permissions';
import type { TeamMembership } from './add-team-member.command';

/** Succeeds if the user is not a member, so that scripts can be repeated. */
export const removeTeamMember = defineCommand<TeamMembership, { readonly teamName: string }>({
  type: 'team.remove-member',
  version: 1,
  since: 8,
  requires: systemAdmin,
  apply(state, { teamId, userId }) {
    const { name: teamName } = requireTeam(state, teamId);
    requireUser(state, userId);
    if (isTeamMember(state, teamId, userId)) state.of(teamMembers).delete(teamId, userId);
    return { teamName };
  },
  audit: ({ teamId, userId }, result) => ({
    subject: { type: 'user', id: userId },
    summary: `remove user ${userId} from team ${result?.teamName ?? teamId}`,
  }),
});
