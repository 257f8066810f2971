import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline/promises';
import { Writable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { parseArgs } from 'node:util';
import { settingDefinitions } from '../../common/settings/settings';
import { callLocalSocket, hasLocalSocket } from '../../common/local-socket';
import { requireNodeDirectory } from '../../common/node-directory';
import { printText } from '../../common/print';
import { readSetting, InvalidSettingError } from '../../common/settings/setting';
import type {
  CompletedReset,
  PasswordResetResponse,
  PasswordResetRequest,
} from '../../access/password-changes/password-reset';

const usage = `Usage: config-guardian reset-password [E-MAIL] [--password-stdin] [--revoke-tokens]

Reset a user's password in the running cluster and end all their sessions. Run it on any node's machine, with that node's DATA_DIR, as the node's user or as root. The email address is optional if there is only one administrator.
A new password is generated and printed. With --password-stdin, it is read from stdin or a prompt instead.
With --revoke-tokens, the user's API tokens are revoked too.`;

/** The password could not be reset. The message says what to do. */
class ResetError extends Error {
  constructor(
    message: string,
    readonly exitCode = 1,
  ) {
    super(message);
  }
}

/** Returns the exit code: 0 on success, 1 on failure, 2 for a usage error. */
export async function resetPassword(args: readonly string[]): Promise<number> {
  try {
    const { email, readsPassword, revokeTokens } = readArguments(args);
    // Read only DATA_DIR, so that invalid values of other settings do not prevent a reset.
    const configuredDirectory = readSetting(settingDefinitions.dataDir, process.env, () => undefined) ?? '';
    // Replicas that share a database have no local log, but do have the socket.
    const dataDir = hasLocalSocket(configuredDirectory)
      ? resolve(configuredDirectory)
      : requireNodeDirectory(configuredDirectory);
    const password = readsPassword ? await readPassword() : null;
    const response = await sendRequest(dataDir, { email, password, revokeTokens });
    if ('code' in response) throw new ResetError(describeFailure(response));
    const userLabel = `${response.email}${response.isAdmin ? ', an administrator' : ''}`;
    const summary =
      response.generated === null
        ? `Changed the password of ${userLabel}.`
        : `New password for ${userLabel}: ${response.generated}`;
    printText(process.stdout, `${summary}\nAll of this user's sessions have been ended.\n`);
    printText(process.stdout, revokeTokens ? 'Their API tokens have been revoked.\n' : keptTokensHint(response));
    printText(process.stdout, passwordFileHint(dataDir, response));
    return 0;
  } catch (error) {
    if (!(error instanceof ResetError || error instanceof InvalidSettingError)) throw error;
    printText(process.stderr, `${error.message}\n`);
    return error instanceof ResetError ? error.exitCode : 2;
  }
}

function keptTokensHint({ keptTokens }: CompletedReset): string {
  if (keptTokens.length === 0) return '';
  return (
    `Their API tokens were not revoked: ${keptTokens.join(', ')}. If someone else may have used the account, run this ` +
    'again with --revoke-tokens.\n'
  );
}

/** Points out that the initial password file may now be outdated. A user-chosen password is never written to a file. */
function passwordFileHint(dataDir: string, { isAdmin }: { readonly isAdmin: boolean }): string {
  const file = join(dataDir, 'admin-password');
  if (!isAdmin || !existsSync(file)) return '';
  return `${file} was not updated. If your backups use it to log in as this user, write the new password to it.\n`;
}

function readArguments(input: readonly string[]) {
  try {
    const flag = { type: 'boolean', default: false } as const;
    const options = { 'password-stdin': flag, 'revoke-tokens': flag };
    const { values, positionals } = parseArgs({ args: [...input], options, allowPositionals: true });
    const [email = null, ...extra] = positionals;
    // Reject extra arguments: one may be a password, which every user of this machine could see.
    if (extra.length === 0)
      return { email, readsPassword: values['password-stdin'], revokeTokens: values['revoke-tokens'] };
  } catch {
    // Fall through to the usage message.
  }
  throw new ResetError(usage, 2);
}

async function sendRequest(dataDir: string, request: PasswordResetRequest): Promise<PasswordResetResponse> {
  const response = await callLocalSocket(dataDir, JSON.stringify(request)).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'EACCES')
      throw new ResetError(`Permission denied. Run this as the user who runs the node in ${dataDir}, or as root.`);
    throw new ResetError(
      `No node is listening in ${dataDir} (${error.code ?? error.message}). The password is changed through the ` +
        'running cluster, so start the node and try again. If it is already running, check its log.',
    );
  });
  if (response === '') throw new ResetError('The node exited before it responded. Try again once it is running.');
  return JSON.parse(response) as PasswordResetResponse;
}

function describeFailure({ code, detail }: Extract<PasswordResetResponse, { readonly code: string }>): string {
  switch (code) {
    case 'not-ready':
      return `The node is not ready: ${detail} Try again once it is.`;
    case 'no-leader':
    case 'timeout':
      return `The cluster has no leader or is not responding; check the node's /ready endpoint. Nothing was changed. (${detail})`;
    case 'cluster-upgrading':
      return 'Nothing was changed. --revoke-tokens works once all nodes are upgraded. Until then, omit it and run: cg token revoke';
    case 'outcome-unknown':
      return 'The cluster did not respond in time, so the password may or may not have been changed. Try again.';
    default:
      return `Nothing was changed. ${detail}`;
  }
}

/** Reads the password from piped stdin without its trailing newline, or prompts for it without echo on a terminal. */
async function readPassword(): Promise<string> {
  if (!process.stdin.isTTY) return (await text(process.stdin)).replace(/\r?\n$/, '');
  const first = await promptHidden('New password: ');
  if (first !== (await promptHidden('Confirm password: ')))
    throw new ResetError('The passwords do not match. Nothing was changed.');
  return first;
}

async function promptHidden(prompt: string): Promise<string> {
  const mutedOutput = new Writable({ write: (_chunk, _encoding, callback) => callback() });
  const reader = createInterface({ input: process.stdin, output: mutedOutput, terminal: true });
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
