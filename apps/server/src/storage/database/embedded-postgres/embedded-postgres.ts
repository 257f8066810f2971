import { DirectoryInUse, lockDirectory } from '@config-guardian/raft-node';
import { chmod, mkdir, realpath, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { EmbeddedPostgresError, explainWriteErrors } from './embedded-postgres.error';
import { installedBinaries, removeOlderCopies } from './postgres-binaries';
import { ensureCluster, superuser } from './postgres-cluster';
import type { PostmasterExit } from './postmaster';
import { type ConnectionOptions, connectionUrl, ensureDatabase } from './postgres-database';
import { findRunnableServer } from './server-account';
import { type EmbeddedPostgresLogger, ServerLog } from './server-log';
import { serverSettings } from './server-settings';
import { socketDirectory, socketPort } from './socket-directory';
import { SupervisedServer } from './supervised-server';
import { type CopyDatabase, removeOldCluster, restoreOldCluster, upgradeCluster } from './upgrade-cluster';

export interface EmbeddedPostgresOptions {
  /**
   * Holds PostgreSQL's data directory (its "cluster"), the server log and, unless the path would be too long, the
   * socket. Created if missing.
   */
  readonly dataDirectory: string;
  readonly log: EmbeddedPostgresLogger;
  /** Overrides for server settings, as in `postgres -c name=value`. */
  readonly settings?: Readonly<Record<string, string>>;
  /** Binaries to use instead of the installed package. */
  readonly binariesDirectory?: string;
  /** Upgrades a database from an older major version. Without it, a cluster of another version is rejected. */
  readonly copyDatabase?: CopyDatabase;
  /** Cancels startup: stops whatever has been started, and rejects. */
  readonly signal?: AbortSignal;
}

export interface EmbeddedPostgres {
  /**
   * For `pg`, libpq and psql. The server listens on a Unix socket only, in a directory that other users cannot enter.
   */
  readonly connectionUrl: string;
  /**
   * The same, for clients that do not accept a socket in a URL. `host` is the socket directory. Stays valid across
   * restarts.
   */
  readonly connectionOptions: ConnectionOptions;
  /** The server's PID, which changes on restart. Undefined while the server is down. */
  readonly processId: number | undefined;
  /**
   * Calls back whenever the server exits unexpectedly; it is then restarted automatically. Returns an unsubscribe
   * function.
   */
  onExit(callback: (exit: PostmasterExit) => void): () => void;
  /** Stops the server and unlocks the directory. The server runs until this is called or this process exits. */
  stop(): Promise<void>;
}

export const databaseName = superuser;

/** Starts PostgreSQL on `dataDirectory`, whatever state it was left in. Throws `EmbeddedPostgresError`. */
export async function startEmbeddedPostgres(options: EmbeddedPostgresOptions): Promise<EmbeddedPostgres> {
  const installedDirectory = options.binariesDirectory ?? installedBinaries();
  const directory = await explainWriteErrors(options.dataDirectory, () => ensureDirectory(options.dataDirectory));
  const unlock = await explainWriteErrors(directory, () => lockDatabase(directory));
  try {
    return await explainWriteErrors(directory, () => startLocked(directory, installedDirectory, options, unlock));
  } catch (error) {
    unlock();
    throw error;
  }
}

/**
 * PostgreSQL already prevents two servers in one directory. This lock distinguishes a running node's server from one
 * left behind by a dead node.
 */
async function lockDatabase(directory: string): Promise<() => void> {
  try {
    return await lockDirectory(directory);
  } catch (error) {
    if (error instanceof DirectoryInUse) throw new EmbeddedPostgresError('in-use', error.message, error);
    throw error;
  }
}

async function startLocked(
  directory: string,
  installedDirectory: string,
  { log, settings, signal, copyDatabase }: EmbeddedPostgresOptions,
  unlock: () => void,
): Promise<EmbeddedPostgres> {
  const cluster = join(directory, 'cluster');
  await restoreOldCluster(directory, cluster);
  const server = await findRunnableServer(directory, cluster, installedDirectory);
  const socketDir = await socketDirectory(directory, server.account);
  const clusterOptions = { sync: settings?.fsync !== 'off', signal };
  if (copyDatabase)
    await upgradeCluster(directory, cluster, server, {
      ...clusterOptions,
      copyDatabase,
      log,
      socketDirectory: socketDir,
    });
  await ensureCluster(directory, cluster, server, clusterOptions);
  signal?.throwIfAborted();
  const serverLog = new ServerLog(join(directory, 'postgres.log'), (message) => log('warn', message));
  const supervised = new SupervisedServer(server, cluster, serverSettings(socketDir, settings), serverLog, log);
  const release = async (): Promise<void> => {
    await supervised.stop();
    serverLog.close();
    await rm(socketDir, { recursive: true, force: true });
    unlock();
  };
  const connectionOptions = { host: socketDir, port: socketPort, user: superuser, database: databaseName };
  const onAbort = (): void => void supervised.stop();
  signal?.addEventListener('abort', onAbort);
  try {
    await supervised.start();
    await ensureDatabase(connectionOptions);
    await removeOldCluster(directory);
    await removeOlderCopies(directory, server.binaries).catch((error: unknown) =>
      log('warn', `failed to remove old PostgreSQL binaries in ${directory}: ${String(error)}`),
    );
    signal?.throwIfAborted();
  } catch (error) {
    await supervised.stop();
    serverLog.close();
    throw error;
  } finally {
    signal?.removeEventListener('abort', onAbort);
  }
  log(
    'info',
    `embedded PostgreSQL is running as ${server.account.name} (process ${supervised.processId}) in ${directory}`,
  );
  let releasePromise: Promise<void> | undefined;
  return {
    connectionUrl: connectionUrl(connectionOptions),
    connectionOptions,
    get processId() {
      return supervised.processId;
    },
    onExit: (callback) => supervised.onExit(callback),
    stop: () => (releasePromise ??= release()),
  };
}

/** Returns the real path, so that it can be compared with a running server's working directory. */
async function ensureDirectory(path: string): Promise<string> {
  const isRoot = process.geteuid?.() === 0;
  const created = await mkdir(path, { recursive: true, mode: 0o700 });
  // If the node runs as root, the server runs as another user, who needs to traverse the directory but not list it.
  if (created !== undefined) await chmod(path, isRoot ? 0o711 : 0o700);
  return realpath(path);
}
