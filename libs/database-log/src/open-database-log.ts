import { startIndexOf } from '@config-guardian/raft-node';
import { randomBytes, randomUUID } from 'node:crypto';
import type { ClientConfig } from 'pg';
import { formatServer } from './connections';
import { DatabaseLog } from './database-log';
import { type DatabaseLogOptions, defaultLimits, defaultTiming } from './options';
import { recoverReplacement } from './replace-log';
import { Session } from './session';
import { initializeLog, readHead } from './statements';
import { createTables, tablesFormat } from './tables';

/**
 * Opens the log that all replicas on this database share, creating its tables if needed. Rejects if the database cannot
 * be reached. Call `start` next.
 */
export async function openDatabaseLog<Result>(options: DatabaseLogOptions): Promise<DatabaseLog<Result>> {
  const timing = { ...defaultTiming, ...options.timing };
  const limits = { ...defaultLimits, ...options.limits };
  const { clusterId } = await prepareDatabaseLog(options.connection, options.storedStateClusterId ?? null);
  const { nodeId } = options.replica;
  const identity = { clusterId, nodeId, incarnation: randomBytes(8).toString('hex') };
  return new DatabaseLog<Result>({ options, timing, limits, identity });
}

/** The caller has just connected to the same database, so this timeout is rarely reached. */
const connectTimeoutMs = 60_000;

/**
 * Creates the log's tables and completes any interrupted log replacement. Returns the log's cluster ID and last index.
 */
export async function prepareDatabaseLog(
  connection: ClientConfig,
  storedStateClusterId: string | null,
): Promise<{ readonly clusterId: string; readonly lastIndex: number }> {
  const session = await Session.open(connection, AbortSignal.timeout(connectTimeoutMs));
  try {
    await session.run(createTables);
    const clusterId = randomUUID();
    await session.query(initializeLog, [
      tablesFormat,
      clusterId,
      startIndexOf(clusterId),
      formatServer(session.server),
    ]);
    await recoverReplacement(session, storedStateClusterId);
    const [[format, storedClusterId, lastIndex] = []] = await session.query(readHead, []);
    if (Number(format) !== tablesFormat)
      throw new Error(
        `The log in this database has format ${format}, but this build supports format ${tablesFormat}. Start a newer build.`,
      );
    return { clusterId: String(storedClusterId), lastIndex: Number(lastIndex) };
  } finally {
    session.close();
  }
}
