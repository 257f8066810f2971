// The parts of `cg role` that concern teams.
import type { Api } from '../../api/api';
import { ApiError } from '../../api/api-error';
import type { ApiSchemas } from '../../api/api-schemas';
import type { Project } from '../../api/find-project';
import { abortCommand } from '../../terminal/command-error';
import { quoteForShell } from '../../terminal/shell-quoting';
import { warnAboutBlockedRequests } from '../change-requests/remaining-requests';
import type { Context } from '../shared/command';
import {
  environmentsBelow,
  listEnvironments,
  requireBaseProject,
  requireScope,
  type ScopeOptions,
} from '../shared/sibling-environments';
import { findTeam } from './find-team';
import { isLowerRole } from './role-names';

type TeamRole = ApiSchemas['TeamRoleDto'];

const teamRolesPath = ({ id }: Project): string => `/v1/projects/${id}/team-roles`;

export async function listTeamRoles(api: Api, project: Project): Promise<readonly TeamRole[]> {
  return (await api.get<ApiSchemas['PageOfTeamRoleDto']>(teamRolesPath(project))).items;
}

/** Names the teams that give a user a role in the project. Returns an empty string if there are none. */
export async function describeTeamAccess(api: Api, project: Project, email: string): Promise<string> {
  const teamRoles = await listTeamRoles(api, project);
  const names: string[] = [];
  try {
    for (const { teamId, teamName } of teamRoles) {
      const { members } = await api.get<ApiSchemas['TeamDetailDto']>(`/v1/teams/${teamId}`);
      if (members.some((member) => member.email.toLowerCase() === email.toLowerCase())) names.push(teamName);
    }
  } catch (error) {
    // A manage token can list a project's teams, but not their members.
    if (!(error instanceof ApiError) || error.status !== 403) throw error;
    const allNames = teamRoles.map(({ teamName }) => teamName).join(', ');
    return `You cannot see whether ${email} is in one of the project's teams: ${allNames}.`;
  }
  return names.length === 0 ? '' : `${email} still has a role through these teams: ${names.join(', ')}.`;
}

const findTeamRole = async (api: Api, project: Project, name: string): Promise<TeamRole | undefined> =>
  (await listTeamRoles(api, project)).find(({ teamName }) => teamName === name);

export async function giveTeamRole(context: Context, name: string, role: string, scope: ScopeOptions): Promise<void> {
  const { api, out } = context;
  const project = await context.currentProject();
  const previous = await findTeamRole(api, project, name);
  // List them first, because admins who demote their own team no longer can.
  const environments = await environmentsBelow(context, project, scope);
  if (previous && isLowerRole(role, previous.role)) requireScope(project, environments, scope);
  const granted = previous
    ? await api.change<TeamRole>('PATCH', teamRolesPath(project), { role }, { teamId: previous.teamId })
    : await api.change<TeamRole>('POST', teamRolesPath(project), { teamId: (await findTeam(api, name)).id, role });
  out.object(granted, '');
  out.message(`Team ${name} is now ${role} of ${project.name}${previous ? ` (was ${previous.role})` : ''}.`);
  if (environments.length > 0) {
    const names = environments.map((environment) => environment.name).join(', ');
    out.message(`Any role in ${names} is unchanged. To change the environments too, add --all-environments.`);
  }
}

/** Unlike a user's role, this is one atomic request. */
export async function giveTeamRoleEverywhere(context: Context, name: string, role: string): Promise<void> {
  const { api, out } = context;
  const project = await context.currentProject();
  requireBaseProject(project);
  const { id: teamId } = await findTeam(api, name);
  out.object(await api.change<TeamRole>('POST', teamRolesPath(project), { teamId, role, allEnvironments: true }), '');
  out.message(`Team ${name} is now ${role} of ${project.name} and all of its environments.`);
}

export async function takeTeamRole(context: Context, name: string): Promise<void> {
  const { api, out } = context;
  const project = await context.currentProject();
  const current = await findTeamRole(api, project, name);
  if (!current)
    abortCommand('failed', `Team ${name} has no role in ${project.name}. Run \`cg role list\` to see its members.`);
  const removed = [{ label: project.name, role: current.role }];
  for (const environment of await listEnvironments(context, project)) {
    const row = await findTeamRole(api, environment, name);
    if (row) removed.push({ label: `${project.name}/${environment.name}`, role: row.role });
  }
  await warnAboutBlockedRequests(context, undefined, () =>
    api.change('DELETE', teamRolesPath(project), undefined, { teamId: current.teamId }),
  );
  const undoCommands = removed.map(
    ({ label, role }) => `cg role give ${quoteForShell(`team:${name}`)} ${role} -p ${quoteForShell(label)}`,
  );
  const scope = project.parentId === null ? `${project.name} or its environments` : project.name;
  out.message(`Team ${name} no longer has a role in ${scope}. To undo this, run: ${undoCommands.join('; ')}`);
}
