import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { environments } from '../../projects/projects.table';
import { projectRole } from '../../roles/roles.permissions';
import { requireTeam } from '../../roles/team.rules';
import { teamRoles } from '../../roles/teams.table';

export interface RevokeTeamRole {
  readonly projectId: string;
  readonly teamId: string;
}

/** Also revokes the role in all environments of the project, including soft-deleted ones. */
export const revokeTeamRole = defineCommand<RevokeTeamRole, { readonly teamName: string }>({
  type: 'team-role.revoke',
  version: 1,
  since: 8,
  requires: projectRole('admin'),
  allowsApiTokens: 'manage',
  apply(state, { projectId, teamId }) {
    const { name: teamName } = requireTeam(state, teamId);
    if (!state.of(teamRoles).get(projectId, teamId)) reject('role-not-found', 'The team has no role in this project.');
    const environmentIds = Array.from(
      state.withDeleted(environments).list('byParent', [projectId]),
      (environment) => environment.projectId,
    );
    const affectedIds = [projectId, ...environmentIds].filter((id) => state.withDeleted(teamRoles).get(id, teamId));
    for (const id of affectedIds) state.of(teamRoles).delete(id, teamId);
    return { teamName };
  },
  audit: ({ projectId, teamId }, result) => ({
    subject: { type: 'team', id: teamId, projectId },
    summary: `revoke the role of team ${result?.teamName ?? teamId}`,
  }),
});
