import { type Command, Option } from 'commander';
import type { ApiSchemas } from '../../api/api-schemas';
import { defineCommand, defineGroup, withContext, parsePositiveInteger } from '../shared/command';
import { showOnce } from '../shared/new-secret';
import { abortCommand } from '../../terminal/command-error';
import { hangingIndent } from '../../terminal/terminal-text';
import { findUser } from './find-user';
import { roleNames } from './role-names';

type Token = ApiSchemas['TokenDto'];

interface Options {
  readonly user?: string;
  readonly days?: number;
  readonly role?: string;
  readonly everywhere?: true;
  readonly backup?: true;
  readonly manage?: true;
  readonly audit?: true;
  readonly yes?: true;
}

export const tokenCommand = (): Command =>
  defineGroup('token', 'Manage API tokens, which let automation act on your behalf', [
    listCommand(),
    createCommand(),
    revokeCommand(),
  ]);

const userOption = (): Option =>
  new Option('--user <email>', "Act on another user's tokens (system administrators only)");

const tokensPath = async (api: Parameters<typeof findUser>[0], user: string | undefined): Promise<string> => {
  const { id } = user === undefined ? await api.get<ApiSchemas['MeDto']>('/v1/auth/me') : await findUser(api, user);
  return `/v1/users/${id}/tokens`;
};

const listCommand = (): Command =>
  defineCommand('list', 'List your API tokens', ['cg token list', 'cg token list --user ada@example.com'])
    .addOption(userOption())
    .action(
      withContext(async ({ api, out }, { user }: Options) => {
        const items = await api.list<Token>(await tokensPath(api, user));
        if (items.length === 0) out.message('No API tokens found.');
        out.list(items, {
          NAME: ({ name }) => name,
          ROLE: ({ role }) => role,
          EXPIRES: ({ expiresAt }) => expiresAt,
          'LAST USED': ({ lastUsedOn }) => lastUsedOn,
          ID: ({ id }) => id,
          SCOPE: ({ scope }) => scope,
        });
      }),
    );

const createCommand = (): Command =>
  defineCommand('create', 'Create an API token for a project and print it. It is shown only once', [
    'cg token create ci -p shop --role editor --days 30',
    'cg token create provisioning --manage --everywhere',
    'cg token create nightly-backup --backup --days 365',
    'cg token create annual-audit --audit --days 30',
  ])
    .argument('<name>', 'Name of the token, shown in the audit log')
    .option('--days <n>', 'Days until the token expires, up to 365', parsePositiveInteger, 90)
    .addOption(new Option('--role <role>', 'Limit the token to this role').choices(roleNames))
    .option('--everywhere', 'Make the token valid for all projects in which you have a role')
    .addOption(
      new Option('--backup', 'Create a token that can only take backups (system administrators only)').conflicts([
        'role',
        'everywhere',
      ]),
    )
    .addOption(
      new Option(
        '--manage',
        'Also let the token manage projects: roles, protections, safeguards, webhooks, API keys and copies',
      ).conflicts(['role', 'backup']),
    )
    .addOption(
      new Option(
        '--audit',
        'Create a token that can only read the audit log and the access review (system administrators only)',
      ).conflicts(['role', 'everywhere', 'backup', 'manage']),
    )
    .action(
      withContext(async (context, name: string, { days, role, everywhere, backup, manage, audit }: Options) => {
        const { api, out, currentProject, projectFlag } = context;
        if (backup && projectFlag !== undefined)
          abortCommand(
            'failed',
            'A backup contains all projects, so a backup token cannot be limited to one. Omit --project.',
          );
        if (audit && projectFlag !== undefined)
          abortCommand('failed', 'An audit token covers all projects, and cannot be limited to one. Omit --project.');
        const exclusiveScope = backup ? 'backup' : audit && 'audit';
        const project = everywhere || exclusiveScope ? undefined : await currentProject();
        const scope = exclusiveScope ?? (manage && 'manage');
        const body = { name, expiresInDays: days, projectId: project?.id, role, scope };
        const created = await api.change<ApiSchemas['CreatedTokenDto']>('POST', await tokensPath(api, undefined), body);
        await showOnce(out, created, {
          secret: created.token,
          name: `the API token ${name}`,
          recoveryHint: `Revoke it and create another one: cg token revoke ${created.id} --yes`,
        });
        const kind = manage ? 'a manage' : 'an API';
        const coverage = project?.name ?? (exclusiveScope ? `${exclusiveScope}s` : 'all your projects');
        out.message(`Created ${kind} token for ${coverage}. It expires at ${created.expiresAt}.`);
      }),
    );

const revokeCommand = (): Command =>
  defineCommand('revoke', 'Revoke an API token permanently', ['cg token revoke ci --yes'])
    .argument('<token>', 'Token name or ID')
    .option('--yes', 'Confirm the revocation')
    .addOption(userOption())
    .action(
      withContext(async ({ api, out }, nameOrId: string, { user, yes }: Options) => {
        const path = await tokensPath(api, user);
        const matches = (await api.list<Token>(path)).filter(({ id, name }) => id === nameOrId || name === nameOrId);
        const [token, secondMatch] = matches;
        if (!token)
          return abortCommand(
            'failed',
            `API token "${nameOrId}" was not found. Run \`cg token list\` to see the tokens.`,
          );
        if (secondMatch)
          abortCommand('failed', `Several API tokens are named ${nameOrId}. Specify one by ID: cg token list`);
        if (!yes) {
          const { name, lastUsedOn } = token;
          const usage = lastUsedOn === null ? 'It has never been used.' : `It was last used on ${lastUsedOn}.`;
          const lines = [
            `This would revoke API token ${name}.`,
            usage,
            'This cannot be undone. Anything that uses it will need a new token.',
            'Its unpublished change requests are withdrawn, even if they are approved, scheduled or rolling out.',
          ];
          abortCommand('failed', hangingIndent([...lines, 'Add --yes to confirm.']));
        }
        await api.change('DELETE', `${path}/${token.id}`);
        out.message(`Revoked API token ${token.name}.`);
      }),
    );
