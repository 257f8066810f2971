import { Argument } from 'commander';
import type { Command } from 'commander';
import type { Api } from '../api/api';
import { Refusal } from '../api/refusal';
import type { Context } from '../command-line/command';
import { aCommand, aGroup, running } from '../command-line/command';
import { shellWord } from '../command-line/shell-word';
import { stop } from '../command-line/stopped';
import type { Project } from '../projects/find-project';

export const roleNames = ['viewer', 'editor', 'admin'] as const;

interface Role {
  readonly userId: string;
  readonly email: string;
  readonly role: string;
}

export const roleCommand = (): Command =>
  aGroup('role', 'Manage project members and their roles', [listCommand(), giveCommand(), takeCommand()]);

const pathOf = ({ id }: Project): string => `/v1/projects/${id}/roles`;

const listCommand = (): Command =>
  aCommand('list', "List a project's members and their roles", ['cg role list -p shop']).action(
    running(async ({ api, out, chosenProject }) => {
      const project = await chosenProject();
      const items = await api.list<Role>(pathOf(project));
      if (items.length === 0) out.tell(`${project.name} has no members. Only system administrators can access it.`);
      out.list(items, { EMAIL: ({ email }) => email, ROLE: ({ role }) => role });
    }),
  );

const giveCommand = (): Command =>
  aCommand('give', 'Grant a user a role in a project, or change their role', [
    'cg role give ada@example.com editor -p shop',
    'cg role give ada@example.com viewer -p shop/production',
  ])
    .argument('<email>', "User's email address")
    .addArgument(new Argument('<role>', 'Role to grant').choices(roleNames))
    .action(
      running(async ({ api, out, chosenProject }: Context, email: string, role: string) => {
        const project = await chosenProject();
        const held = await findRole(api, project, email);
        const given = held
          ? await api.change<Role>('PATCH', `${pathOf(project)}/${held.userId}`, { role })
          : await api.change<Role>('POST', pathOf(project), { email, role });
        out.object(given, '');
        out.tell(`${email} is now ${role} of ${project.name}${held ? ` (was ${held.role})` : ''}.`);
      }),
    );

const takeCommand = (): Command =>
  aCommand('take', 'Remove a user from a project', ['cg role take ada@example.com -p shop'])
    .argument('<email>', "User's email address")
    .action(
      running(async ({ api, out, chosenProject }, email: string) => {
        const project = await chosenProject();
        const held = await findRole(api, project, email);
        if (!held)
          return stop('failed', `${email} has no role in ${project.name}. Run \`cg role list\` to see its members.`);
        const along = await rolesInEnvironments(api, project, email);
        await api.change('DELETE', `${pathOf(project)}/${held.userId}`);
        const roles = along.flatMap(({ name, role }) =>
          role === undefined ? [] : { place: `${project.name}/${name}`, role },
        );
        const lost = [{ place: project.name, role: held.role }, ...roles];
        const unseen = along.flatMap(({ name, role }) => (role === undefined ? name : []));
        const undo = lost
          .map(({ place, role }) => `cg role give ${shellWord(email)} ${role} -p ${shellWord(place)}`)
          .join('; ');
        out.tell(
          `${email} is no longer ${lost.map(({ place, role }) => `${role} of ${place}`).join(', ')}.` +
            (unseen.length > 0
              ? ` Any roles in ${unseen.join(', ')} were removed too, but only administrators there can see them.`
              : '') +
            ` To undo this, run: ${undo}`,
        );
      }),
    );

/**
 * Lists the environment roles that are removed together with the project role. `role` is undefined where the caller
 * cannot see it.
 */
async function rolesInEnvironments(
  api: Api,
  project: Project,
  email: string,
): Promise<readonly { readonly name: string; readonly role: string | undefined }[]> {
  const all = await api.list<Project>('/v1/projects', { include: 'environments' });
  const found = all
    .filter(({ parentId }) => parentId === project.id)
    .map(async (environment) => {
      const { name } = environment;
      try {
        const held = await heldBy(api, environment, email);
        return held ? [{ name, role: held.role }] : [];
      } catch (error) {
        if (error instanceof Refusal && error.status === 403) return [{ name, role: undefined }];
        throw error;
      }
    });
  return (await Promise.all(found)).flat();
}

async function heldBy(api: Api, project: Project, email: string): Promise<Role | undefined> {
  const all = await api.list<Role>(pathOf(project));
  return all.find((one) => one.email.toLowerCase() === email.toLowerCase());
}

async function findRole(api: Api, project: Project, email: string): Promise<Role | undefined> {
  try {
    return await heldBy(api, project, email);
  } catch (error) {
    if (error instanceof Refusal && error.status === 403)
      stop('failed', `Only administrators of ${project.name} can manage its roles.`);
    throw error;
  }
}
