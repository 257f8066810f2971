import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline/promises';
import { Writable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { parseArgs } from 'node:util';
import { settings } from '../common/settings/env';
import { askLocally, hasAnswered } from '../common/local-socket';
import { requireNodeDirectory } from '../common/node-directory';
import { say } from '../common/say';
import { readSetting, WrongSetting } from '../common/settings/setting';
import type { PasswordResetAnswer, PasswordResetRequest } from '../users/password-reset';

const usage = `Usage: config-guardian reset-password [E-MAIL] [--password-stdin]

Reset a user's password in the running cluster and end all their sessions. Run it on any node's machine, with that node's DATA_DIR, as the node's user or as root. The email address is optional if there is only one administrator.
A new password is generated and printed. With --password-stdin, it is read from stdin or a prompt instead.`;

/** The password could not be reset. The message says what to do. */
class Refused extends Error {
  constructor(
    message: string,
    readonly exitCode = 1,
  ) {
    super(message);
  }
}

/** Returns the exit code: 0 on success, 1 on failure, 2 for a usage error. */
export async function resetPassword(typed: readonly string[]): Promise<number> {
  try {
    const { email, readsPassword } = readArguments(typed);
    // Read only this variable, so that errors in the others do not matter.
    const given = readSetting(settings.dataDir, process.env, () => undefined) ?? '';
    // Replicas that share a database have no local log, but do have the socket.
    const dataDir = hasAnswered(given) ? resolve(given) : requireNodeDirectory(given);
    const password = readsPassword ? await readPassword() : null;
    const answer = await ask(dataDir, { email, password });
    if ('code' in answer) throw new Refused(explain(answer));
    const whose = `${answer.email}${answer.isAdmin ? ', an administrator' : ''}`;
    const done =
      answer.generated === null
        ? `Changed the password of ${whose}.`
        : `New password for ${whose}: ${answer.generated}`;
    say(process.stdout, `${done}\nAll of this user's sessions have been ended.\n${hintOfFile(dataDir, answer)}`);
    return 0;
  } catch (error) {
    if (!(error instanceof Refused || error instanceof WrongSetting)) throw error;
    say(process.stderr, `${error.message}\n`);
    return error instanceof Refused ? error.exitCode : 2;
  }
}

/** Points out that the initial password file may now be outdated. A user-chosen password is never written to a file. */
function hintOfFile(dataDir: string, { isAdmin }: { readonly isAdmin: boolean }): string {
  const file = join(dataDir, 'admin-password');
  if (!isAdmin || !existsSync(file)) return '';
  return `${file} was not updated. If your backups use it to log in as this user, write the new password to it.\n`;
}

function readArguments(given: readonly string[]) {
  try {
    const options = { 'password-stdin': { type: 'boolean', default: false } } as const;
    const { values, positionals } = parseArgs({ args: [...given], options, allowPositionals: true });
    const [email = null, ...more] = positionals;
    // Reject extra arguments: one may be a password, which every user of this machine could see.
    if (more.length === 0) return { email, readsPassword: values['password-stdin'] };
  } catch {
    // Fall through to the usage message.
  }
  throw new Refused(usage, 2);
}

async function ask(dataDir: string, request: PasswordResetRequest): Promise<PasswordResetAnswer> {
  const answer = await askLocally(dataDir, JSON.stringify(request)).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'EACCES')
      throw new Refused(`Permission denied. Run this as the user who runs the node in ${dataDir}, or as root.`);
    throw new Refused(
      `No node is listening in ${dataDir} (${error.code ?? error.message}). The password is changed through the ` +
        'running cluster, so start the node and try again. If it is already running, check its log.',
    );
  });
  if (answer === '') throw new Refused('The node exited before it responded. Try again once it is running.');
  return JSON.parse(answer) as PasswordResetAnswer;
}

function explain({ code, detail }: Extract<PasswordResetAnswer, { readonly code: string }>): string {
  switch (code) {
    case 'not-ready':
      return `The node is not ready: ${detail} Try again once it is.`;
    case 'no-leader':
    case 'timeout':
      return (
        'The cluster has no leader or is not responding; a majority of its nodes must be running. Nothing was ' +
        `changed. (${detail})`
      );
    case 'outcome-unknown':
      return 'The cluster did not respond in time, so the password may or may not have been changed. Try again.';
    default:
      return `Nothing was changed. ${detail}`;
  }
}

/** Reads the password from piped stdin without its trailing newline, or prompts for it without echo on a terminal. */
async function readPassword(): Promise<string> {
  if (!process.stdin.isTTY) return (await text(process.stdin)).replace(/\r?\n$/, '');
  const first = await askOnTerminal('New password: ');
  if (first !== (await askOnTerminal('Confirm password: ')))
    throw new Refused('The passwords do not match. Nothing was changed.');
  return first;
}

async function askOnTerminal(prompt: string): Promise<string> {
  const unseen = new Writable({ write: (_chunk, _encoding, done) => done() });
  const reader = createInterface({ input: process.stdin, output: unseen, terminal: true });
  // Print the prompt only now: the terminal echoes input until readline takes over.
  process.stderr.write(prompt);
  // readline intercepts Ctrl-C, so exit explicitly.
  reader.on('SIGINT', () => process.exit(130));
  try {
    return await reader.question('');
  } finally {
    reader.close();
    process.stderr.write('\n');
  }
}
