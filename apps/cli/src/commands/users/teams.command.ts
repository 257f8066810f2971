import type { Command } from 'commander';
import type { ApiSchemas } from '../../api/api-schemas';
import { abortCommand } from '../../terminal/command-error';
import { quoteForShell } from '../../terminal/shell-quoting';
import { warnAboutBlockedRequests } from '../change-requests/remaining-requests';
import { describeLeftovers, type Leftovers } from '../deletions/leftovers';
import { type Context, defineCommand, defineGroup, withContext } from '../shared/command';
import { ifMissingOption, type IfMissingOptions, unlessExisting } from '../shared/if-missing';
import { findTeam, type Team } from './find-team';
import { findUsers } from './find-user';

type TeamDetail = ApiSchemas['TeamDetailDto'];

export const teamCommand = (): Command =>
  defineGroup('team', 'Manage teams, which can have roles and be approvers', [
    listCommand(),
    createCommand(),
    addCommand(),
    removeCommand(),
    deleteCommand(),
  ]);

const teamPath = ({ id }: Team): string => `/v1/teams/${id}`;

const listCommand = (): Command =>
  defineCommand('list', "List your teams, or one team's members and roles", ['cg team list', 'cg team list payments'])
    .argument('[team]', 'Team name')
    .addHelpText('after', '\nSystem administrators see all teams.')
    .action(
      withContext(async (context, name: string | undefined) => {
        if (name !== undefined) return showTeam(context, name);
        const teams = await context.api.list<Team>('/v1/teams', { sort: 'name' });
        if (teams.length === 0) context.out.message('There are no teams that you can see.');
        context.out.list(teams, { NAME: (team) => team.name, MEMBERS: ({ memberCount }) => memberCount });
      }),
    );

async function showTeam({ api, out }: Context, name: string): Promise<void> {
  const team = await api.get<TeamDetail>(teamPath(await findTeam(api, name)));
  const roles = team.roles.map(
    ({ projectName, parentName, role }) => `${role} of ${parentName ? `${parentName}/` : ''}${projectName}`,
  );
  const section = (heading: string, items: readonly string[]): readonly string[] =>
    items.length === 0 ? [`${heading}: none`] : [`${heading}:`, ...items.map((item) => `  ${item}`)];
  const emails = team.members.map(({ email }) => email);
  out.object(team, [...section('Members', emails), ...section('Roles', roles)]);
}

const createCommand = (): Command =>
  defineCommand('create', 'Create a team', ['cg team create payments', 'cg team create payments --if-missing'])
    .argument('<name>', 'Team name')
    .addOption(ifMissingOption('team'))
    .action(
      withContext(async ({ api, out }, name: string, options: IfMissingOptions) => {
        const creation = api.change<Team>('POST', '/v1/teams', { name });
        const created = await unlessExisting(creation, options);
        const [existing] = created ? [] : await api.list<Team>('/v1/teams', { name });
        // If only a team in another case exists, the server's rejection names it.
        out.object(existing ?? (await creation), '');
        out.message(
          created
            ? `Created team ${name}. To add members, run: cg team add ${quoteForShell(name)} EMAIL`
            : `Team ${name} already exists. Nothing was changed.`,
        );
      }),
    );

const addCommand = (): Command =>
  defineCommand('add', 'Add users to a team, unless they are members already', [
    'cg team add payments ada@example.com linus@example.com',
  ])
    .argument('<team>', 'Team name')
    .argument('<emails...>', "Users' email addresses")
    .action(
      withContext(async ({ api, out }, name: string, emails: readonly string[]) => {
        const team = await findTeam(api, name);
        for (const { id, email } of await findUsers(api, emails)) {
          await api.change('PUT', `${teamPath(team)}/members/${id}`);
          out.message(`${email} is in team ${team.name}.`);
        }
      }),
    );

const removeCommand = (): Command =>
  defineCommand('remove', 'Remove users from a team', ['cg team remove payments ada@example.com'])
    .argument('<team>', 'Team name')
    .argument('<emails...>', "Users' email addresses")
    .addHelpText('after', '\nTheir approvals lapse where they could approve only through the team.')
    .action(
      withContext(async ({ api, out }, name: string, emails: readonly string[]) => {
        const team = await findTeam(api, name);
        const users = await findUsers(api, emails);
        const { members } = await api.get<TeamDetail>(teamPath(team));
        await warnAboutBlockedRequests({ api, out }, undefined, async () => {
          for (const { id, email } of users) {
            const wasMember = members.some(({ userId }) => userId === id);
            const leftovers = wasMember
              ? await api.get<Leftovers>(`/v1/users/${id}/leftovers`, { teamId: team.id })
              : undefined;
            await api.change('DELETE', `${teamPath(team)}/members/${id}`);
            out.message(`${email} ${wasMember ? 'is no longer' : 'was not'} in team ${team.name}.`);
            out.message(describeLeftovers(email, leftovers));
          }
        });
      }),
    );

const deleteCommand = (): Command =>
  defineCommand('delete', 'Delete a team that has no role and is no approver', ['cg team delete payments --yes'])
    .argument('<team>', 'Team name')
    .option('--yes', 'Confirm the deletion')
    .action(
      withContext(async ({ api, out }, name: string, { yes }: { readonly yes?: true }) => {
        const team = await findTeam(api, name);
        if (!yes) abortCommand('failed', `Team ${team.name} cannot be restored after this. To confirm, add --yes.`);
        await api.change('DELETE', teamPath(team));
        out.message(`Deleted team ${team.name}.`);
      }),
    );
