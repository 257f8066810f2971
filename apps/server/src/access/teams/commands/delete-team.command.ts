import { listNames } from '../../../common/problems/list-names';
import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import type { StateView } from '../../../storage/consensus/state/state';
import { qualifiedNameOf } from '../../projects/project.rules';
import { protections } from '../../projects/projects.table';
import { listedTeamIdsOf } from '../../projects/protection.rules';
import { requireTeam } from '../../roles/team.rules';
import { teamRoles, teams } from '../../roles/teams.table';
import { systemAdmin } from '../../users/users.permissions';

/** Roles in deleted projects cannot be revoked, so they do not prevent the deletion and are deleted with the team. */
export const deleteTeam = defineCommand<{ readonly teamId: string }, { readonly teamName: string }>({
  type: 'team.delete',
  version: 1,
  since: 8,
  requires: systemAdmin,
  apply(state, { teamId }) {
    const { name: teamName } = requireTeam(state, teamId);
    requireUnused(state, teamId);
    state.of(teams).delete(teamId);
    return { teamName };
  },
  audit: ({ teamId }, result) => ({
    subject: { type: 'team', id: teamId },
    summary: `delete team ${result?.teamName ?? teamId}`,
  }),
});

/** The team is never removed from a list of approvers here, because an empty list lets every editor approve. */
function requireUnused(state: StateView, teamId: string): void {
  const roles = [...state.of(teamRoles).list('byTeam', [teamId])];
  const approverLists = [...state.of(protections).all()].filter((row) => listedTeamIdsOf(row).includes(teamId));
  const nameProjects = (rows: readonly { readonly projectId: string }[]): string =>
    listNames(rows.map(({ projectId }) => qualifiedNameOf(state, projectId)).sort());
  const reasons: string[] = [];
  if (roles.length > 0) reasons.push(`The team has a role in ${nameProjects(roles)}. Revoke its roles first.`);
  if (approverLists.length > 0)
    reasons.push(`The team is an approver of ${nameProjects(approverLists)}. Replace it in the approvers first.`);
  if (reasons.length > 0) reject('team-in-use', reasons.join(' '));
}
