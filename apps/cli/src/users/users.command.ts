import type { Command } from 'commander';
import { ask, readLine } from '../account/ask';
import { aCommand, aGroup, running } from '../command-line/command';
import { shellWord } from '../command-line/shell-word';
import { stop } from '../command-line/stopped';
import type { Deleted, DeletedKind } from '../deletions/deleted-things';
import { describeReturn, findDeleted, listDeleted, restoreAs } from '../deletions/deleted-things';
import { requireYes } from '../deletions/deletion-preview';
import type { User } from './find-user';
import { findUser } from './find-user';

interface Options {
  readonly name?: string;
  readonly admin?: true;
  readonly passwordStdin?: true;
}

export const userCommand = (): Command =>
  aGroup('user', 'list, create and delete users, bring them back, and set passwords', [
    listCommand(),
    createCommand(),
    passwordCommand(),
    deleteCommand(),
    restoreCommand(),
  ]);

const deletedUsers: DeletedKind<User & Deleted> = { noun: 'user', path: '/v1/users', nameOf: ({ email }) => email };

const listCommand = (): Command =>
  aCommand('list', 'list all users')
    .option('--deleted', 'those whom you can bring back')
    .action(
      running(async ({ api, out }, { deleted }: { readonly deleted?: true }) => {
        if (deleted) return listDeleted(api, out, deletedUsers);
        out.list(await api.list<User>('/v1/users'), {
          EMAIL: ({ email }) => email,
          NAME: ({ name }) => name,
          ADMINISTRATOR: ({ isAdmin }) => (isAdmin ? 'yes' : null),
        });
      }),
    );

const createCommand = (): Command =>
  aCommand('create', 'create a user')
    .argument('<email>')
    .option('--name <name>', 'shown beside the address')
    .option('--admin', 'a system administrator, who may do everything')
    .option('--password-stdin', 'read the password from a pipe; asked for when left out')
    .action(
      running(async ({ api, out }, email: string, { name, admin, passwordStdin }: Options) => {
        const password = await newPassword(passwordStdin);
        const created = await api.change<User>('POST', '/v1/users', { email, password, name, isAdmin: admin });
        out.object(created, '');
        out.tell(
          `Created ${email}${admin ? ', a system administrator' : `. To let them in: cg role give ${shellWord(email)} viewer`}.`,
        );
      }),
    );

const passwordCommand = (): Command =>
  aCommand('password', 'give another user a new password, which ends all their logins')
    .argument('<email>')
    .option('--password-stdin', 'read the password from a pipe; asked for when left out')
    .addHelpText('after', '\nA suspended SSO user is also unlinked from SSO, and their API tokens are deleted.')
    .action(
      running(async ({ api, out }, email: string, { passwordStdin }: Options) => {
        const { id } = await findUser(api, email);
        await api.change('PATCH', `/v1/users/${id}`, { password: await newPassword(passwordStdin) });
        out.tell(
          `${email} has a new password, and has to log in again. Programs with this login go on until its access token expires.`,
        );
      }),
    );

const deleteCommand = (): Command =>
  aCommand('delete', 'delete a user with their roles and tokens')
    .argument('<email>')
    .option('--yes', 'do it')
    .action(
      running(async ({ api, out, target }, email: string, { yes }: { readonly yes?: true }) => {
        const { id } = await findUser(api, email);
        const tokens = yes ? [] : await api.list<{ readonly name: string }>(`/v1/users/${id}/tokens`);
        const names = tokens.map(({ name }) => name).join(', ');
        const what = `the user ${email}${names && `, and end the tokens of their programs for good: ${names}`}`;
        const preview = await requireYes(api, { path: `/v1/users/${id}`, what, kind: 'other', yes });
        await api.change('DELETE', `/v1/users/${id}`);
        out.tell(`Deleted the user ${email}.${describeReturn(preview, `user restore ${id}${target}`)}`);
      }),
    );

const restoreCommand = (): Command =>
  aCommand('restore', 'bring a deleted user back with password and roles, within 24 hours')
    .argument('<user>', 'their e-mail address or id; cg user list --deleted shows them')
    .option('--email <email>', 'another address for them, if somebody has taken the old one')
    .addHelpText('after', '\nLogins and tokens of before have ended for good.')
    .action(
      running(async ({ api, out }, given: string, { email }: { readonly email?: string }) => {
        const { id } = await findDeleted(api, given, deletedUsers);
        const restored = await restoreAs<User>(api, `/v1/users/${id}`, 'email', email);
        out.object(restored, '');
        out.tell(`${restored.email} can log in again. Their programs need new tokens.`);
      }),
    );

async function newPassword(isPiped: true | undefined): Promise<string> {
  const option = '--password-stdin';
  if (isPiped) return readLine();
  const password = await ask('New password', { option, isSecret: true });
  const again = await ask('Once more', { option, isSecret: true });
  return again === password ? password : stop('failed', 'These are two different passwords. Nothing was changed.');
}
