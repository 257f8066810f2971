import { execFile, execFileSync } from 'node:child_process';
import { chmod, lchown, lstat, readdir, stat } from 'node:fs/promises';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { EmbeddedPostgresError, errorCode, messageOf, externalDatabaseHint } from './embedded-postgres.error';
import { binariesIn, copyBinaries, isNpmPackage, linkLibraries, type PostgresBinaries } from './postgres-binaries';

/**
 * The OS user that runs the server. PostgreSQL refuses to run as root, so a node running as root needs another user.
 */
export interface ServerAccount {
  readonly name: string;
  /** A command prefix for every server command. */
  readonly prefix: readonly string[];
  /** The user that runs the server and owns its files. Undefined means this process's user. */
  readonly uid?: number;
  readonly gid?: number;
}

export interface RunnableServer {
  readonly account: ServerAccount;
  readonly binaries: PostgresBinaries;
}

const currentUser: ServerAccount = { name: 'this user', prefix: [] };

/**
 * An account that is root on the host but `nobody` inside a user namespace. It can read root's files, yet PostgreSQL
 * does not see it as root.
 */
const namespacedNobody: ServerAccount = {
  name: 'nobody in a user namespace',
  prefix: ['unshare', '-U', '--map-user=65534', '--map-group=65534', '--'],
};

/** Finds an account that can enter `directory` and run the binaries, copying them into the directory if necessary. */
export async function findRunnableServer(
  directory: string,
  cluster: string,
  installedDirectory: string,
): Promise<RunnableServer> {
  const accounts = await candidateAccounts(cluster);
  const failures: string[] = [];
  const tryAll = async (binaries: PostgresBinaries): Promise<RunnableServer | undefined> => {
    for (const account of accounts) {
      const failure = await tryRunning(account, directory, binaries);
      if (failure === undefined) return { account, binaries };
      failures.push(`as ${account.name}: ${failure}`);
    }
    return undefined;
  };
  const isPackage = isNpmPackage(installedDirectory);
  const isLinked = !isPackage || (await linkLibraries(installedDirectory));
  let runnable = isLinked ? await tryAll(binariesIn(installedDirectory)) : undefined;
  // Only an npm package can be relocated.
  if (runnable === undefined && isPackage) runnable = await tryAll(await copyBinaries(installedDirectory, directory));
  if (runnable !== undefined) return runnable;
  throw new EmbeddedPostgresError(
    'cannot-execute',
    `The embedded PostgreSQL cannot be run here (${failures.join('; ')}). Run the node as a non-root user, ` +
      `choose a data directory that such a user can access, ${externalDatabaseHint}.`,
  );
}

/** Returns the accounts to try, best first. */
async function candidateAccounts(cluster: string): Promise<ServerAccount[]> {
  if (process.geteuid?.() !== 0) return hasAccountEntry() ? [currentUser] : [namespacedNobody, currentUser];
  const owner = await ownerOf(cluster);
  if (owner === undefined) return [nobodyAccount(), namespacedNobody];
  // An existing cluster keeps its owner, so that starting once as root does not lock that user out.
  return owner.uid === 0 ? [namespacedNobody, nobodyAccount()] : [{ name: `user ${owner.uid}`, prefix: [], ...owner }];
}

async function ownerOf(path: string): Promise<{ uid: number; gid: number } | undefined> {
  try {
    const { uid, gid } = await stat(path);
    return { uid, gid };
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return undefined;
    throw error;
  }
}

/** initdb requires a user name, which a container running with an arbitrary UID may not have. */
function hasAccountEntry(): boolean {
  try {
    return userInfo().username !== '';
  } catch {
    return false;
  }
}

function nobodyAccount(): ServerAccount {
  const id = (flag: string): number => Number(execFileSync('id', [flag, 'nobody'], { encoding: 'utf8' }));
  try {
    return { name: 'nobody', prefix: [], uid: id('-u'), gid: id('-g') };
  } catch {
    return { name: 'nobody', prefix: [], uid: 65534, gid: 65534 };
  }
}

/** Returns why the account cannot enter the directory or run the binaries, or undefined if it can. */
async function tryRunning(
  account: ServerAccount,
  directory: string,
  binaries: PostgresBinaries,
): Promise<string | undefined> {
  const script = 'cd "$1" && "$2" --version && exec "$3" --version';
  const [command, args] = commandOf(account, 'sh', ['-c', script, 'sh', directory, binaries.postgres, binaries.initdb]);
  try {
    await promisify(execFile)(command, args, { ...spawnIdentity(account), cwd: '/', env: serverEnvironment() });
    return undefined;
  } catch (error) {
    return messageOf(error);
  }
}

export function commandOf(account: ServerAccount, command: string, args: readonly string[]): [string, string[]] {
  const [first, ...rest] = [...account.prefix, command, ...args];
  return [first ?? command, rest];
}

export function spawnIdentity(account: ServerAccount): { uid?: number; gid?: number } {
  return account.uid === undefined ? {} : { uid: account.uid, gid: account.gid };
}

/** Omits the caller's PostgreSQL and locale variables, so that the server behaves the same everywhere. */
export function serverEnvironment(): NodeJS.ProcessEnv {
  const { PATH = '/usr/local/bin:/usr/bin:/bin', TMPDIR } = process.env;
  return { PATH, LC_ALL: 'C', TZ: 'UTC', ...(TMPDIR === undefined ? {} : { TMPDIR }) };
}

/**
 * Changes the owner of a directory tree. The top directory is changed last, so if it has the right owner, the whole
 * tree does.
 */
export async function chownRecursively(path: string, account: ServerAccount): Promise<void> {
  const uid = account.uid ?? process.geteuid?.();
  const gid = account.gid ?? process.getegid?.();
  if (uid === undefined || gid === undefined || process.geteuid?.() !== 0) return;
  const stats = await lstat(path);
  if (stats.uid === uid) return;
  if (stats.isDirectory()) for (const name of await readdir(path)) await chownRecursively(join(path, name), account);
  await lchown(path, uid, gid);
}

/** Transfers an existing directory to the server's account and makes it private. */
export async function claimDirectory(path: string, account: ServerAccount): Promise<void> {
  await chownRecursively(path, account);
  await chmod(path, 0o700);
}
