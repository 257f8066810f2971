import { listNames } from '../../../common/problems/list-names';
import { reject } from '../../../common/problems/rejected';
import { type ApplyContext, defineCommand } from '../../../storage/consensus/command';
import { stampChange, stampCreation } from '../../../storage/consensus/stamp';
import type { StateView } from '../../../storage/consensus/state/state';
import type { WritableState } from '../../../storage/consensus/state/transaction';
import { environmentsOf } from '../../projects/environment.rules';
import type { RoleName } from '../../roles/role.entity';
import { isProjectAdmin, projectRole } from '../../roles/roles.permissions';
import type { TeamRoleEntity } from '../../roles/team.entity';
import { requireTeam } from '../../roles/team.rules';
import { teamRoles } from '../../roles/teams.table';

/** Limited because the list of a project's team roles is not paginated. */
export const maxTeamRoles = 100;

export interface SetTeamRole {
  readonly projectId: string;
  readonly teamId: string;
  readonly role: RoleName;
  /**
   * `grant` needs a team without a role, and `change` a team with one. `everywhere` sets the role in the project and in
   * all of its environments, regardless of the team's current roles.
   */
  readonly mode: 'grant' | 'change' | 'everywhere';
}

export type TeamRoleView = Pick<TeamRoleEntity, keyof TeamRoleEntity> & { readonly teamName: string };

export const setTeamRole = defineCommand<SetTeamRole, TeamRoleView>({
  type: 'team-role.set',
  version: 1,
  since: 8,
  requires: projectRole('admin'),
  allowsApiTokens: 'manage',
  apply(state, { projectId, teamId, role, mode }, context) {
    const { name: teamName } = requireTeam(state, teamId);
    const current = state.of(teamRoles).get(projectId, teamId);
    if (mode === 'grant' && current) reject('role-exists', 'The team already has a role in this project.');
    if (mode === 'change' && !current) reject('role-not-found', 'The team has no role in this project.');
    const environmentIds = mode === 'everywhere' ? requireAdminOfEnvironments(state, projectId, context) : [];
    for (const id of environmentIds) saveRole(state, { projectId: id, teamId, role }, context);
    return { ...saveRole(state, { projectId, teamId, role }, context), teamName };
  },
  audit: ({ projectId, teamId, role, mode }, result) => ({
    subject: { type: 'team', id: teamId, projectId },
    summary: `give team ${result?.teamName ?? teamId} the role ${role}${mode === 'everywhere' ? ' in all environments' : ''}`,
  }),
});

/** Returns their IDs. The admin of a base project must not gain a role in production through a team. */
function requireAdminOfEnvironments(state: StateView, projectId: string, context: ApplyContext): readonly string[] {
  const environments = [...environmentsOf(state, projectId)];
  const forbidden = environments.filter((environment) => !isProjectAdmin(state, context, environment.projectId));
  if (forbidden.length > 0)
    reject(
      'forbidden',
      `This also requires the admin role in ${listNames(forbidden.map(({ name }) => name))}. Nothing was changed. ` +
        'Grant the role in each of the other environments instead.',
    );
  return environments.map((environment) => environment.projectId);
}

function saveRole(state: WritableState, requested: Omit<SetTeamRole, 'mode'>, context: ApplyContext): TeamRoleEntity {
  const { projectId, teamId, role } = requested;
  const current = state.of(teamRoles).get(projectId, teamId);
  if (current?.role === role) return current;
  if (!current && [...state.of(teamRoles).list('byProject', [projectId])].length >= maxTeamRoles)
    reject('validation-failed', `At most ${maxTeamRoles} teams can have a role in a project. Revoke an unused role.`);
  return state.of(teamRoles).put({ ...(current ?? stampCreation(context)), ...requested, ...stampChange(context) });
}
