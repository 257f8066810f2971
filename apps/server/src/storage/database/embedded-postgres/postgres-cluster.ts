import { execFile } from 'node:child_process';
import { diskFullMessage } from '@config-guardian/raft-node';
import { mkdir, open, readFile, readdir, rename, rm, rmdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { EmbeddedPostgresError, errorCode, messageOf, externalDatabaseHint } from './embedded-postgres.error';
import {
  chownRecursively,
  claimDirectory,
  commandOf,
  type RunnableServer,
  serverEnvironment,
  spawnIdentity,
} from './server-account';

export const majorVersion = '18';
export const superuser = 'config_guardian';

export interface ClusterOptions {
  /** Whether the cluster must survive a machine crash. */
  readonly sync: boolean;
  /** Cancels initdb. */
  readonly signal?: AbortSignal;
}

const stagingPrefix = 'initialising-';

/**
 * Creates the PostgreSQL cluster (its data directory) if there is none. initdb runs in a staging directory that is
 * renamed once it is complete and synced, so an existing cluster is never partial. Leftovers from a killed initdb are
 * deleted.
 */
export async function ensureCluster(
  directory: string,
  cluster: string,
  server: RunnableServer,
  options: ClusterOptions,
): Promise<void> {
  await removeStagingDirectories(directory);
  if (await isCluster(cluster)) return chownRecursively(cluster, server.account);
  const staging = join(directory, `${stagingPrefix}${process.pid}-${Date.now()}`);
  await mkdir(staging, { mode: 0o700 });
  await claimDirectory(staging, server.account);
  await runInitdb(staging, server, options);
  await rename(staging, cluster);
  if (options.sync) await syncDirectory(directory);
}

async function removeStagingDirectories(directory: string): Promise<void> {
  for (const name of await readdir(directory)) {
    if (name.startsWith(stagingPrefix))
      await rm(join(directory, name), { recursive: true, force: true, maxRetries: 5 });
  }
}

/** Returns the PostgreSQL major version that created the data directory, or undefined if there is none. */
export async function readMajorVersion(cluster: string): Promise<string | undefined> {
  try {
    return (await readFile(join(cluster, 'PG_VERSION'), 'utf8')).trim();
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return undefined;
    throw error;
  }
}

async function isCluster(cluster: string): Promise<boolean> {
  const version = await readMajorVersion(cluster);
  if (version === majorVersion) return true;
  if (version !== undefined) {
    throw new EmbeddedPostgresError(
      'wrong-cluster',
      `${cluster} was created by PostgreSQL ${version}, but this node uses PostgreSQL ${majorVersion}. Move it ` +
        `elsewhere (the node will catch up from its log and its peers), ${externalDatabaseHint}.`,
    );
  }
  await rmdir(cluster).catch((error: unknown) => {
    if (errorCode(error) === 'ENOENT') return;
    throw new EmbeddedPostgresError(
      'wrong-cluster',
      `${cluster} contains something other than a PostgreSQL cluster. Move it elsewhere, ${externalDatabaseHint}.`,
      error,
    );
  });
  return false;
}

export async function runInitdb(
  staging: string,
  { account, binaries }: RunnableServer,
  { sync, signal }: ClusterOptions,
): Promise<void> {
  const [command, args] = commandOf(account, binaries.initdb, [
    `--pgdata=${staging}`,
    `--username=${superuser}`,
    '--encoding=UTF8',
    '--locale=C',
    '--auth-local=trust', // Anyone who can reach the socket can also edit the data files.
    '--auth-host=reject',
    '--no-instructions',
    ...(sync ? [] : ['--no-sync']),
  ]);
  try {
    await promisify(execFile)(command, args, { ...spawnIdentity(account), cwd: '/', env: serverEnvironment(), signal });
  } catch (error) {
    await rm(staging, { recursive: true, force: true });
    if (messageOf(error).includes('No space left on device'))
      throw new EmbeddedPostgresError('not-writable', diskFullMessage(dirname(staging)), error);
    if (messageOf(error).includes('could not look up effective user ID'))
      throw new EmbeddedPostgresError(
        'init-failed',
        `The embedded PostgreSQL needs a user name, but UID ${account.uid ?? process.geteuid?.()} is not in ` +
          `/etc/passwd. Add it there, run the node as a listed user (1000 in the image), ${externalDatabaseHint}.`,
        error,
      );
    throw new EmbeddedPostgresError(
      'init-failed',
      `initdb failed to create the cluster in ${staging}: ${messageOf(error)}`,
      error,
    );
  }
}

export async function syncDirectory(path: string): Promise<void> {
  const handle = await open(path, 'r');
  try {
    await handle.sync();
  } finally {
    await handle.close();
  }
}
