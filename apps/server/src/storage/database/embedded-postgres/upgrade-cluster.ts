import { mkdir, readdir, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { EmbeddedPostgresError, errorCode, externalDatabaseHint } from './embedded-postgres.error';
import { type EmbeddedPostgresLogger, ServerLog } from './server-log';
import { claimDirectory, findRunnableServer, type RunnableServer, type ServerAccount } from './server-account';
import { binariesOfMajor } from './postgres-binaries';
import {
  type ClusterOptions,
  majorVersion,
  readMajorVersion,
  runInitdb,
  superuser,
  syncDirectory,
} from './postgres-cluster';
import { type ConnectionOptions, ensureDatabase } from './postgres-database';
import { stopOrphanedServer } from './postmaster-file';
import { serverSettings } from './server-settings';
import { socketPort } from './socket-directory';
import { SupervisedServer } from './supervised-server';

/** Copies all of `from` into the empty database `to`. Rejects unless the copy is complete. */
export type CopyDatabase = (from: ConnectionOptions, to: ConnectionOptions) => Promise<void>;

export interface UpgradeOptions extends ClusterOptions {
  readonly copyDatabase: CopyDatabase;
  readonly log: EmbeddedPostgresLogger;
  readonly socketDirectory: string;
}

const stagingPrefix = 'upgrading-';
const replacedPrefix = 'replaced-';

/**
 * PostgreSQL can only open clusters of its own major version, so an older cluster is started one last time with its
 * original binaries and copied into a new one. The old cluster stays in place until the copy is complete, verified and
 * synced, and is kept until the new one has started (`removeOldCluster`). If the copy fails or is killed, the old cluster
 * is unchanged and the next start tries again.
 */
export async function upgradeCluster(
  directory: string,
  cluster: string,
  server: RunnableServer,
  options: UpgradeOptions,
): Promise<void> {
  await removeStagingDirectories(directory, options.log, options.signal);
  const version = await readMajorVersion(cluster);
  if (version === undefined || Number(version) >= Number(majorVersion)) return;
  const oldServer = await findOldServer(directory, cluster, version, server.account);
  const staging = join(directory, `${stagingPrefix}${process.pid}-${Date.now()}`);
  options.log('info', `upgrading the database from PostgreSQL ${version} to ${majorVersion}; this may take a while`);
  try {
    await mkdir(staging, { mode: 0o700 });
    await claimDirectory(staging, server.account);
    await runInitdb(staging, server, options);
    const serverLog = new ServerLog(join(directory, 'postgres.log'), (message) => options.log('warn', message));
    await copyCluster({ server: oldServer, cluster }, { server, cluster: staging }, serverLog, options).finally(() =>
      serverLog.close(),
    );
  } catch (error) {
    await rm(staging, { recursive: true, force: true, maxRetries: 5 });
    options.signal?.throwIfAborted();
    throw explainFailedUpgrade(cluster, version, error);
  }
  await rename(cluster, join(directory, `${replacedPrefix}${version}`));
  await rename(staging, cluster);
  if (options.sync) await syncDirectory(directory);
  options.log('info', `upgraded the database to PostgreSQL ${majorVersion}`);
}

/** Removes the old cluster. Call this only when the new one has started. */
export async function removeOldCluster(directory: string): Promise<void> {
  for (const name of await readdir(directory)) {
    if (!name.startsWith(replacedPrefix)) continue;
    // Rename it first, so that a later start cannot mistake a half-removed directory for a cluster.
    const trash = join(directory, `${stagingPrefix}from-${name}`);
    await rename(join(directory, name), trash);
    await rm(trash, { recursive: true, force: true, maxRetries: 5 });
  }
}

/** Restores the old cluster if the node was killed while an upgrade was swapping the directories. */
export async function restoreOldCluster(directory: string, cluster: string): Promise<void> {
  const oldCluster = (await readdir(directory)).find((name) => name.startsWith(replacedPrefix));
  if (oldCluster !== undefined && (await readMajorVersion(cluster)) === undefined)
    await rename(join(directory, oldCluster), cluster);
}

/** A server from an interrupted upgrade may still be running on its incomplete copy. */
async function removeStagingDirectories(
  directory: string,
  log: EmbeddedPostgresLogger,
  signal?: AbortSignal,
): Promise<void> {
  for (const name of await readdir(directory)) {
    if (!name.startsWith(stagingPrefix)) continue;
    const staging = join(directory, name);
    await stopOrphanedServer(staging, (message) => log('info', message), signal ?? new AbortController().signal);
    await rm(staging, { recursive: true, force: true, maxRetries: 5 });
  }
}

async function findOldServer(
  directory: string,
  cluster: string,
  version: string,
  account: ServerAccount,
): Promise<RunnableServer> {
  const oldServer = await findRunnableServer(directory, cluster, binariesOfMajor(version));
  // Both servers share one socket directory, which only one account can enter.
  if (oldServer.account.name === account.name) return oldServer;
  throw new EmbeddedPostgresError(
    'cannot-execute',
    `PostgreSQL ${version} would run as ${oldServer.account.name}, but PostgreSQL ${majorVersion} as ${account.name}. ` +
      `Run the node as a non-root user, ${externalDatabaseHint}.`,
  );
}

interface ServerAndCluster {
  readonly server: RunnableServer;
  readonly cluster: string;
}

async function copyCluster(
  source: ServerAndCluster,
  target: ServerAndCluster,
  serverLog: ServerLog,
  { copyDatabase, socketDirectory, log, signal }: UpgradeOptions,
): Promise<void> {
  const supervise = ({ server, cluster }: ServerAndCluster, port: number): SupervisedServer =>
    new SupervisedServer(server, cluster, { ...serverSettings(socketDirectory), port: String(port) }, serverLog, log);
  const [from, to] = [supervise(source, socketPort + 1), supervise(target, socketPort)];
  const stop = async (): Promise<void> => void (await Promise.all([from.stop(), to.stop()]));
  const onAbort = (): void => void stop();
  signal?.addEventListener('abort', onAbort);
  try {
    await from.start();
    await to.start();
    const database = { host: socketDirectory, user: superuser, database: superuser };
    await ensureDatabase({ ...database, port: socketPort });
    await copyDatabase({ ...database, port: socketPort + 1 }, { ...database, port: socketPort });
  } finally {
    signal?.removeEventListener('abort', onAbort);
    // A clean shutdown flushes everything to disk.
    await stop();
  }
}

function explainFailedUpgrade(cluster: string, version: string, error: unknown): EmbeddedPostgresError {
  const isFull = errorCode(error) === diskFullCode || /No space left on device|free disk space/.test(String(error));
  const remedy = isFull
    ? 'The upgrade needs as much free space as the database currently uses. Free up space'
    : 'Fix the cause';
  return new EmbeddedPostgresError(
    'upgrade-failed',
    `${cluster} could not be upgraded from PostgreSQL ${version} to ${majorVersion}, and is unchanged: ` +
      `${String(error)}. ${remedy}, then restart this node.`,
    error,
  );
}

const diskFullCode = '53100';
