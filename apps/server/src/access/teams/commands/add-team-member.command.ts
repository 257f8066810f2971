import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { isTeamMember, requireTeam } from '../../roles/team.rules';
import { teamMembers } from '../../roles/teams.table';
import { requireUser } from '../../users/user.rules';
import { systemAdmin } from '../../users/users.permissions';

/** Limited because a team is returned with all of its members. */
export const maxTeamMembers = 1_000;

export interface TeamMembership {
  readonly teamId: string;
  readonly userId: string;
}

/** Succeeds if the user is a member already, so that scripts can be repeated. */
export const addTeamMember = defineCommand<TeamMembership, { readonly teamName: string }>({
  type: 'team.add-member',
  version: 1,
  since: 8,
  requires: systemAdmin,
  apply(state, { teamId, userId }, { index: modIndex }) {
    const { name: teamName } = requireTeam(state, teamId);
    requireUser(state, userId);
    if (isTeamMember(state, teamId, userId)) return { teamName };
    if ([...state.of(teamMembers).list('byTeam', [teamId])].length >= maxTeamMembers)
      reject('validation-failed', `A team can have at most ${maxTeamMembers} members. Create a second team.`);
    state.of(teamMembers).put({ teamId, userId, modIndex });
    return { teamName };
  },
  audit: ({ teamId, userId }, result) => ({
    subject: { type: 'user', id: userId },
    summary: `add user ${userId} to team ${result?.teamName ?? teamId}`,
  }),
});
