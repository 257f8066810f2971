import { Option } from 'commander';
import type { Command } from 'commander';
import { aCommand, aGroup, running, wholeNumber } from '../command-line/command';
import { showOnce } from '../command-line/new-secret';
import { stop } from '../command-line/stopped';
import { hangingIndent } from '../command-line/terminal-text';
import { findUser } from './find-user';
import { roleNames } from './roles.command';

interface Token {
  readonly id: string;
  readonly name: string;
  readonly projectId: string | null;
  readonly role: string | null;
  readonly expiresAt: string;
  readonly lastUsedOn: string | null;
}

interface Options {
  readonly user?: string;
  readonly days?: number;
  readonly role?: string;
  readonly everywhere?: true;
  readonly yes?: true;
}

export const tokenCommand = (): Command =>
  aGroup('token', 'list, create and revoke tokens for programs, which act for you', [
    listCommand(),
    createCommand(),
    revokeCommand(),
  ]);

const ofUser = (): Option => new Option('--user <email>', 'of somebody else; for system administrators');

const pathOf = async (api: Parameters<typeof findUser>[0], user: string | undefined): Promise<string> => {
  const { id } = user === undefined ? await api.get<{ readonly id: string }>('/v1/auth/me') : await findUser(api, user);
  return `/v1/users/${id}/tokens`;
};

const listCommand = (): Command =>
  aCommand('list', 'list your tokens')
    .addOption(ofUser())
    .action(
      running(async ({ api, out }, { user }: Options) => {
        const items = await api.list<Token>(await pathOf(api, user));
        if (items.length === 0) out.tell('There are none.');
        out.list(items, {
          NAME: ({ name }) => name,
          ROLE: ({ role }) => role,
          EXPIRES: ({ expiresAt }) => expiresAt,
          'LAST USED': ({ lastUsedOn }) => lastUsedOn,
          ID: ({ id }) => id,
        });
      }),
    );

const createCommand = (): Command =>
  aCommand('create', 'create a token for one project; prints it, and it is shown only now')
    .argument('<name>', 'what uses it; the audit trail shows this')
    .option('--days <n>', 'how long it lasts, up to 365', wholeNumber, 90)
    .addOption(new Option('--role <role>', 'what it may do at most').choices(roleNames))
    .option('--everywhere', 'for all projects in which you have a role')
    .action(
      running(async ({ api, out, chosenProject }, name: string, { days, role, everywhere }: Options) => {
        const project = everywhere ? undefined : await chosenProject();
        const body = { name, expiresInDays: days, projectId: project?.id, role };
        const created = await api.change<Token & { readonly token?: string }>(
          'POST',
          await pathOf(api, undefined),
          body,
        );
        await showOnce(out, created, {
          secret: created.token,
          name: `the token ${name}`,
          otherwise: `End it, and create another one: cg token revoke ${created.id} --yes`,
        });
        out.tell(`Created a token for ${project?.name ?? 'all your projects'}. It ends at ${created.expiresAt}.`);
      }),
    );

const revokeCommand = (): Command =>
  aCommand('revoke', 'end a token at once, and for good')
    .argument('<token>', 'its name or id')
    .option('--yes', 'do it')
    .addOption(ofUser())
    .action(
      running(async ({ api, out }, given: string, { user, yes }: Options) => {
        const path = await pathOf(api, user);
        const found = (await api.list<Token>(path)).filter(({ id, name }) => id === given || name === given);
        const [only, other] = found;
        if (!only) return stop('failed', `There is no token "${given}". cg token list shows them.`);
        if (other) stop('failed', `Several are called ${given}. Name one by its id: cg token list`);
        if (!yes) {
          const { name, lastUsedOn } = only;
          const use = lastUsedOn === null ? 'Nothing has used it yet.' : `It was last used on ${lastUsedOn}.`;
          const lines = [
            `This would end the token ${name}.`,
            use,
            'It cannot come back: what uses it needs a new one.',
          ];
          stop('failed', hangingIndent([...lines, 'To do it, add --yes.']));
        }
        await api.change('DELETE', `${path}/${only.id}`);
        out.tell(`The token ${only.name} has ended.`);
      }),
    );
