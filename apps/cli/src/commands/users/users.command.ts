import type { Command } from 'commander';
import { type Api, isId } from '../../api/api';
import type { ApiSchemas } from '../../api/api-schemas';
import { confirm, promptFor, readLine } from '../../terminal/prompt';
import { type ChangeRequest, shortId } from '../change-requests/change-request';
import { warnAboutBlockedRequests } from '../change-requests/remaining-requests';
import { defineCommand, defineGroup, withContext } from '../shared/command';
import { ifMissingOption, type IfMissingOptions, unlessExisting } from '../shared/if-missing';
import { quoteForShell } from '../../terminal/shell-quoting';
import { abortCommand } from '../../terminal/command-error';
import {
  type DeletedResource,
  type DeletedResourceType,
  describeRestore,
  findDeleted,
  listDeleted,
  restoreAs,
} from '../deletions/deleted-resources';
import { confirmDeletion, describeUserImpact } from '../deletions/deletion-preview';
import { describeLeftovers, type Leftovers } from '../deletions/leftovers';
import { findUser, type User } from './find-user';

interface Options extends IfMissingOptions {
  readonly name?: string;
  readonly admin?: true;
  readonly passwordStdin?: true;
}

export const userCommand = (): Command =>
  defineGroup('user', 'Manage user accounts', [
    listCommand(),
    createCommand(),
    passwordCommand(),
    deleteCommand(),
    leftoversCommand(),
    restoreCommand(),
    eraseCommand(),
  ]);

const deletedUsers: DeletedResourceType<User & DeletedResource> = {
  noun: 'user',
  path: '/v1/users',
  nameOf: ({ email }) => email,
};

const listCommand = (): Command =>
  defineCommand('list', 'List all users', ['cg user list', 'cg user list --deleted'])
    .option('--deleted', 'List deleted users who can be restored')
    .action(
      withContext(async ({ api, out }, { deleted }: { readonly deleted?: true }) => {
        if (deleted) return listDeleted(api, out, deletedUsers);
        out.list(await api.list<User>('/v1/users'), {
          EMAIL: ({ email }) => email,
          NAME: ({ name }) => name,
          ADMINISTRATOR: ({ isAdmin }) => (isAdmin ? 'yes' : null),
        });
      }),
    );

const createCommand = (): Command =>
  defineCommand('create', 'Create a user', [
    'cg user create ada@example.com --name "Ada Lovelace"',
    'cg user create ops@example.com --admin --password-stdin < password.txt',
  ])
    .argument('<email>', "User's email address")
    .option('--name <name>', 'Display name')
    .option('--admin', 'Make the user a system administrator, with full access')
    .option('--password-stdin', 'Read the password from standard input instead of prompting')
    .addOption(ifMissingOption('user'))
    .action(
      withContext(async ({ api, out }, email: string, { name, admin, passwordStdin, ifMissing }: Options) => {
        const password = await readNewPassword(passwordStdin);
        const creation = api.change<User>('POST', '/v1/users', { email, password, name, isAdmin: admin });
        const created = await unlessExisting(creation, { ifMissing });
        out.object(created ?? (await findUser(api, email)), '');
        if (!created) return out.message(`${email} already exists. Nothing was changed, including the password.`);
        out.message(
          `Created ${email}${admin ? ' as a system administrator.' : `. To grant them access to a project, run: cg role give ${quoteForShell(email)} viewer`}`,
        );
      }),
    );

interface PasswordOptions {
  readonly passwordStdin?: true;
  readonly revokeTokens?: true;
}

const passwordCommand = (): Command =>
  defineCommand('password', "Reset another user's password and end their sessions", [
    'cg user password ada@example.com',
    'cg user password ada@example.com --revoke-tokens',
  ])
    .argument('<email>', "User's email address")
    .option('--password-stdin', 'Read the password from standard input instead of prompting')
    .option('--revoke-tokens', "Also revoke the user's API tokens, in case someone else has used the account")
    .addHelpText('after', '\nA suspended SSO user is also unlinked from SSO, and their API tokens are deleted.')
    .action(
      withContext(async ({ api, out }, email: string, options: PasswordOptions) => {
        const { id } = await findUser(api, email);
        const password = await readNewPassword(options.passwordStdin);
        const revokeTokens = options.revokeTokens ?? (await offerToRevoke(email, await listTokenNames(api, id)));
        await api.change('PATCH', `/v1/users/${id}`, { password, revokeTokens });
        out.message(`Reset the password of ${email}, who must log in again.`);
        if (revokeTokens) return out.message('Revoked their API tokens.');
        const keptTokens = await listTokenNames(api, id);
        if (keptTokens.length > 0)
          out.message(
            `Their API tokens were not revoked: ${keptTokens.join(', ')}. If someone else may have used the account, ` +
              'run this again with --revoke-tokens.',
          );
      }),
    );

async function listTokenNames(api: Api, userId: string): Promise<readonly string[]> {
  const tokens = await api.list<ApiSchemas['TokenDto']>(`/v1/users/${userId}/tokens`);
  return tokens.map(({ name }) => name);
}

/** Returns false if there is no terminal to ask on. */
async function offerToRevoke(email: string, tokenNames: readonly string[]): Promise<boolean> {
  if (tokenNames.length === 0) return false;
  return await confirm(
    `Also revoke the API tokens of ${email} (${tokenNames.join(', ')}), which stops whatever uses them?`,
  );
}

const deleteCommand = (): Command =>
  defineCommand('delete', 'Delete a user, including their roles and API tokens', [
    'cg user delete ada@example.com --yes',
  ])
    .argument('<email>', "User's email address")
    .option('--yes', 'Confirm the deletion')
    .action(
      withContext(async ({ api, out, targetFlags }, email: string, { yes }: { readonly yes?: true }) => {
        const { id } = await findUser(api, email);
        const names = yes ? '' : (await listTokenNames(api, id)).join(', ');
        const me = await api.get<ApiSchemas['MeDto']>('/v1/auth/me');
        if (me.id === id) out.message('This is your own account. Only another system administrator can restore it.');
        const description = `user ${email}${names && ` and permanently revoke their API tokens: ${names}`}`;
        for (const line of await describePendingRequests(api, id)) out.message(line);
        const preview = await confirmDeletion(api, { path: `/v1/users/${id}`, description, kind: 'other', yes });
        await warnAboutBlockedRequests({ api, out }, undefined, () => api.change('DELETE', `/v1/users/${id}`));
        out.message(`Deleted user ${email}.${describeRestore(preview, `user restore ${id}${targetFlags}`)}`);
        if (preview?.tokens)
          out.message(`Revoked their API tokens: ${preview.tokens.map(({ name }) => name).join(', ')}.`);
        out.message(describeUserImpact(preview));
      }),
    );

/** Lists the user's unpublished change requests, and what happens to them once the user is deleted. */
async function describePendingRequests(api: Api, createdBy: string): Promise<readonly string[]> {
  const active = await api.list<ChangeRequest>('/v1/requests', { createdBy });
  const pending = active.filter(({ state, isLive }) => !isLive && state !== 'published' && state !== 'ended');
  const rollingOut = pending.filter(({ rollout }) => rollout?.state === 'running' || rollout?.state === 'paused');
  const list = (heading: string, requests: readonly ChangeRequest[]): readonly string[] =>
    requests.length === 0 ? [] : [heading, ...requests.map((request) => `  ${shortId(request)}  ${request.title}`)];
  return [
    ...list(
      'Without their author, these change requests are not published. An editor can take one over with cg requests reopen ID:',
      pending.filter((request) => !rollingOut.includes(request)),
    ),
    ...list('These rollouts continue without their author. To stop one, run cg rollout halt ID:', rollingOut),
  ];
}

const leftoversCommand = (): Command =>
  defineCommand('leftovers', "List a user's API keys and webhooks, and the lists of approvers that depend on them", [
    'cg user leftovers ada@example.com',
  ])
    .argument('<user>', 'Email address or ID. The user may be deleted')
    .action(
      withContext(async ({ api, out }, user: string) => {
        const found: Leftovers[] = [];
        for (const id of await findAccountIds(api, user)) found.push(await api.get(`/v1/users/${id}/leftovers`));
        const approverLists = new Map(
          found.flatMap((each) => each.approverLists).map((list) => [list.projectId, list]),
        );
        const leftovers = {
          apiKeys: found.flatMap(({ apiKeys }) => apiKeys),
          webhooks: found.flatMap(({ webhooks }) => webhooks),
          approverLists: [...approverLists.values()],
        };
        const lines = describeLeftovers(user, leftovers);
        out.object(
          leftovers,
          lines.length > 0 ? lines : `${user} leaves no API key, webhook or list of approvers behind.`,
        );
      }),
    );

/** An address can belong to a current user and to several deleted ones. */
async function findAccountIds(api: Api, emailOrId: string): Promise<readonly string[]> {
  if (isId(emailOrId)) return [emailOrId];
  const { items: deleted } = await api.get<ApiSchemas['DeletedUserNamesDto']>('/v1/deleted-users', {
    email: emailOrId,
  });
  if (deleted.length === 0) return [(await findUser(api, emailOrId)).id];
  const candidates = await api.list<User>('/v1/users', { q: emailOrId });
  const current = candidates.filter(({ email }) => email.toLowerCase() === emailOrId.toLowerCase());
  return [...current, ...deleted].map(({ id }) => id);
}

const restoreCommand = (): Command =>
  defineCommand('restore', 'Restore a user who was deleted in the last 24 hours, with their password and roles', [
    'cg user restore ada@example.com',
  ])
    .argument('<user>', 'Email address or ID, as shown by cg user list --deleted')
    .option('--email <email>', 'New email address, if the old one is now in use')
    .addHelpText('after', "\nThe user's sessions and API tokens are not restored.")
    .action(
      withContext(async ({ api, out }, emailOrId: string, { email }: { readonly email?: string }) => {
        const { id } = await findDeleted(api, emailOrId, deletedUsers);
        const restored = await restoreAs<User>(api, `/v1/users/${id}`, 'email', email);
        out.object(restored, '');
        out.message(`Restored ${restored.email}. They can log in again, but need new API tokens.`);
      }),
    );

const eraseCommand = (): Command =>
  defineCommand('erase', "Permanently remove a deleted user's name from history", [
    'cg user erase ada@example.com --yes',
  ])
    .argument('<email>', 'Email address that the user had')
    .option('--yes', 'Confirm the erasure')
    .action(
      withContext(async ({ api, out }, email: string, { yes }: { readonly yes?: true }) => {
        const { items } = await api.get<ApiSchemas['DeletedUserNamesDto']>('/v1/deleted-users', { email });
        if (items.length === 0)
          abortCommand('failed', `No deleted user has the address ${email}. Delete the user first.`);
        if (!yes)
          abortCommand('failed', `After this, ${email} cannot be restored or named in history. To confirm, add --yes.`);
        for (const { id } of items) await api.change('DELETE', `/v1/deleted-users/${id}`);
        out.message(`Erased ${email}. History now shows "a deleted user".`);
        out.message(
          'The address remains in existing backups, in notes and names that mention it, and in the replicated log and ' +
            'stored retry responses until newer writes replace them. If the user was created below cluster version 5, ' +
            'it also remains in that audit record, and so in every new backup.',
        );
      }),
    );

async function readNewPassword(isPiped: true | undefined): Promise<string> {
  const option = '--password-stdin';
  if (isPiped) return readLine();
  const password = await promptFor('New password', { option, isSecret: true });
  const confirmation = await promptFor('Confirm password', { option, isSecret: true });
  return confirmation === password
    ? password
    : abortCommand('failed', 'The passwords do not match. Nothing was changed.');
}
