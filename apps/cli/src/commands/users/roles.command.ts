import { Argument, type Command } from 'commander';
import type { ApiSchemas } from '../../api/api-schemas';
import type { Api } from '../../api/api';
import { ApiError } from '../../api/api-error';
import { type Context, defineCommand, defineGroup, withContext } from '../shared/command';
import { quoteForShell } from '../../terminal/shell-quoting';
import { abortCommand } from '../../terminal/command-error';
import {
  allEnvironmentsOption,
  baseOnlyOption,
  changeEach,
  environmentsBelow,
  requireScope,
  type ScopeOptions,
} from '../shared/sibling-environments';
import { isLowerRole, roleNames } from './role-names';
import type { Project } from '../../api/find-project';
import { describeLeftovers, type Leftovers } from '../deletions/leftovers';
import { teamNameOf } from './find-team';
import { describeTeamAccess, giveTeamRole, giveTeamRoleEverywhere, listTeamRoles, takeTeamRole } from './team-roles';

type Role = ApiSchemas['RoleDto'];

export const roleCommand = (): Command =>
  defineGroup('role', 'Manage project members and their roles', [listCommand(), giveCommand(), takeCommand()]);

const rolesPath = ({ id }: Project): string => `/v1/projects/${id}/roles`;

const listCommand = (): Command =>
  defineCommand('list', "List a project's members and their roles", ['cg role list -p shop', 'cg role list --teams'])
    .option('--teams', 'List the roles of teams instead of users')
    .action(
      withContext(async ({ api, out, currentProject }, { teams }: { readonly teams?: true }) => {
        const project = await currentProject();
        const teamRoles = await listTeamRoles(api, project);
        if (teams) {
          if (teamRoles.length === 0) out.message(`No team has a role in ${project.name}.`);
          return out.list(teamRoles, { TEAM: ({ teamName }) => teamName, ROLE: ({ role }) => role });
        }
        const items = await api.list<Role>(rolesPath(project));
        if (items.length === 0 && teamRoles.length === 0)
          out.message(`${project.name} has no members. Only system administrators can access it.`);
        out.list(items, { EMAIL: ({ email }) => email, ROLE: ({ role }) => role });
        if (teamRoles.length > 0)
          out.message(`Teams: ${teamRoles.map(({ teamName, role }) => `${teamName} (${role})`).join(', ')}.`);
      }),
    );

const giveCommand = (): Command =>
  defineCommand('give', 'Grant a user or team a role in a project, or change their role', [
    'cg role give ada@example.com editor -p shop',
    'cg role give ada@example.com viewer -p shop/production',
    'cg role give ada@example.com viewer -p shop --all-environments',
    'cg role give team:payments editor -p shop --all-environments',
  ])
    .argument('<member>', "User's email address, or team:NAME")
    .addArgument(new Argument('<role>', 'Role to grant').choices(roleNames))
    .addOption(allEnvironmentsOption("Grant the same role in each of the project's environments"))
    .addOption(baseOnlyOption())
    .addHelpText('after', '\nLowering a role in a project with environments needs --all-environments or --base-only.')
    .action(
      withContext(async (context: Context, email: string, role: string, options: ScopeOptions) => {
        const teamName = teamNameOf(email);
        if (teamName !== undefined)
          return options.allEnvironments
            ? giveTeamRoleEverywhere(context, teamName, role)
            : giveTeamRole(context, teamName, role, options);
        const { api, out } = context;
        const project = await context.currentProject();
        const current = await findRole(api, project, email);
        // List them first, because admins who demote themselves no longer can.
        const environments = await environmentsBelow(context, project, options);
        if (current && isLowerRole(role, current.role)) requireScope(project, environments, options);
        const labelOf = ({ name }: Project): string => `${project.name}/${name}`;
        const grant = async (target: Project, label: string, previous: Role | undefined): Promise<Role> => {
          const granted = previous
            ? await api.change<Role>('PATCH', `${rolesPath(target)}/${previous.userId}`, { role })
            : await api.change<Role>('POST', rolesPath(target), { email, role });
          out.message(`${email} is now ${role} of ${label}${previous ? ` (was ${previous.role})` : ''}.`);
          // Only the member list reports higher roles, and it omits users without a direct role.
          const member = previous ?? (await fetchRole(api, target, email));
          const higher = member && higherRoleOf(member);
          if (higher && isLowerRole(granted.role, higher.role))
            out.message(`${email} is still ${higher.role} of ${label} through ${higher.source}.`);
          return granted;
        };
        out.object(await grant(project, project.name, current), '');
        if (options.allEnvironments)
          return changeEach(environments, async (environment) => {
            await grant(environment, labelOf(environment), await fetchRole(api, environment, email));
          });
        const untouched = await Promise.all(
          environments.map((environment) =>
            describeOtherRole(api, environment, { email, role, label: labelOf(environment) }),
          ),
        );
        if (untouched.some(Boolean))
          out.message([
            ...untouched.filter((line) => line !== undefined),
            'To change the environments too, add --all-environments.',
          ]);
      }),
    );

/** Returns the higher role that a member has through a team or an SSO group, if any. */
function higherRoleOf({
  higher,
  higherTeam,
}: Role): { readonly role: Role['role']; readonly source: string } | undefined {
  if (higherTeam) return { role: higherTeam.role, source: `the team ${higherTeam.teamName}` };
  return higher && { role: higher.role, source: `the group ${higher.group}` };
}

/** Describes the user's role in an environment, unless it is `role`. */
async function describeOtherRole(
  api: Api,
  environment: Project,
  { email, role, label }: { readonly email: string; readonly role: string; readonly label: string },
): Promise<string | undefined> {
  try {
    const current = await fetchRole(api, environment, email);
    if (!current) return `${email} was not added to ${label}.`;
    const effectiveRole = higherRoleOf(current)?.role ?? current.role;
    return effectiveRole === role ? undefined : `${email} is still ${effectiveRole} of ${label}.`;
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    return `Any role of ${email} in ${label} is unchanged. You cannot see its members.`;
  }
}

const takeCommand = (): Command =>
  defineCommand('take', 'Remove a user or team from a project', [
    'cg role take ada@example.com -p shop',
    'cg role take team:payments -p shop',
  ])
    .argument('<member>', "User's email address, or team:NAME")
    .action(
      withContext(async (context: Context, email: string) => {
        const teamName = teamNameOf(email);
        if (teamName !== undefined) return takeTeamRole(context, teamName);
        const { api, out, currentProject } = context;
        const project = await currentProject();
        const current = await findRole(api, project, email);
        const teamNotice = await describeTeamAccess(api, project, email);
        const environmentRoles = await listEnvironmentRoles(api, project, email);
        const roles = environmentRoles.flatMap(({ name, role }) =>
          role === undefined ? [] : { projectLabel: `${project.name}/${name}`, role },
        );
        if (!current) {
          const environmentNotices = roles.map(
            ({ projectLabel, role }) =>
              `${email} is ${role} of ${projectLabel}. To remove that role, use -p ${quoteForShell(projectLabel)}.`,
          );
          const notices = [teamNotice, ...environmentNotices].filter(Boolean);
          const advice = notices.join(' ') || 'Run `cg role list` to see its members.';
          return abortCommand('failed', `${email} has no direct role in ${project.name}. ${advice}`);
        }
        const rolePath = `${rolesPath(project)}/${current.userId}`;
        // Admins who remove themselves can no longer ask afterwards.
        const leftovers = await api.get<Leftovers>(`${rolePath}/leftovers`);
        await api.change('DELETE', rolePath);
        const removedRoles = [{ projectLabel: project.name, role: current.role }, ...roles];
        const hiddenEnvironments = environmentRoles.flatMap(({ name, role }) => (role === undefined ? name : []));
        const undoCommands = removedRoles
          .map(
            ({ projectLabel, role }) =>
              `cg role give ${quoteForShell(email)} ${role} -p ${quoteForShell(projectLabel)}`,
          )
          .join('; ');
        out.message(
          `${email} is no longer ${removedRoles.map(({ projectLabel, role }) => `${role} of ${projectLabel}`).join(', ')}.` +
            (hiddenEnvironments.length > 0
              ? ` Any roles in ${hiddenEnvironments.join(', ')} were removed too, but only administrators there can see them.`
              : '') +
            ` To undo this, run: ${undoCommands}`,
        );
        if (teamNotice) out.message(teamNotice);
        out.message(describeLeftovers(email, leftovers));
      }),
    );

/**
 * Lists the environment roles that are removed together with the project role. `role` is undefined where the caller
 * cannot see it.
 */
async function listEnvironmentRoles(
  api: Api,
  project: Project,
  email: string,
): Promise<readonly { readonly name: string; readonly role: string | undefined }[]> {
  const projects = await api.list<Project>('/v1/projects', { include: 'environments' });
  const lookups = projects
    .filter(({ parentId }) => parentId === project.id)
    .map(async (environment) => {
      const { name } = environment;
      try {
        const current = await fetchRole(api, environment, email);
        return current ? [{ name, role: current.role }] : [];
      } catch (error) {
        if (error instanceof ApiError && error.status === 403) return [{ name, role: undefined }];
        throw error;
      }
    });
  return (await Promise.all(lookups)).flat();
}

async function fetchRole(api: Api, project: Project, email: string): Promise<Role | undefined> {
  const members = await api.list<Role>(rolesPath(project));
  return members.find((member) => member.email.toLowerCase() === email.toLowerCase());
}

async function findRole(api: Api, project: Project, email: string): Promise<Role | undefined> {
  try {
    return await fetchRole(api, project, email);
  } catch (error) {
    if (error instanceof ApiError && error.status === 403)
      abortCommand('failed', `Only administrators of ${project.name} can manage its roles.`);
    throw error;
  }
}
