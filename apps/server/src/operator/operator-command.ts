import { DirectoryInUse } from '@config-guardian/raft-node';
import { PinoLogger } from 'nestjs-pino';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { DataSource } from 'typeorm';
import { BackupRefused } from '../backup/backup-format';
import { StoppedNode } from '../backup/stopped-node';
import { prepareDataDirectory } from '../common/data-directory';
import { outliveReaderOf, say as writeText } from '../common/say';
import { requireItsDatabase } from '../common/node-directory';
import type { Environment } from '../common/settings/env';
import { parseEnvironment } from '../common/settings/env';
import { Rejected } from '../common/problems/rejected';
import { WrongSetting } from '../common/settings/setting';
import { NodeDatabase } from '../database/node-database';
import { createRegistry } from '../every-feature';

/** An invalid argument. The message says what is expected. */
export class WrongUsage extends Error {
  override readonly name = 'UsageError';
}

/** Runs an operator command and sets the exit code: 0 on success, 1 on failure, 2 for a usage or settings error. */
export async function runCommand(command: () => Promise<void>): Promise<void> {
  outliveReaderOf(process.stderr);
  try {
    await command();
    process.exitCode = 0;
  } catch (error) {
    const typedWrongly = error instanceof WrongSetting || error instanceof WrongUsage;
    writeText(process.stderr, `${messageOf(error)}\n`);
    process.exitCode = typedWrongly ? 2 : 1;
  }
}

/**
 * Runs `work` on the log and database of the configured node, which must be stopped. `requireDirectory` rejects an
 * unsuitable DATA_DIR before anything is created in it.
 */
export async function onStoppedNode(
  requireDirectory: (environment: Environment) => Promise<void> | void,
  work: (node: StoppedNode, environment: Environment) => Promise<void>,
): Promise<void> {
  const environment = parseEnvironment(process.env);
  if (environment.consensus === 'database')
    throw new WrongSetting(
      'CONSENSUS',
      '"database"',
      'raft for this command, because replicas that share a database keep no local data. To restore a backup, ' +
        'send it to a running replica: POST /v1/cluster/restore',
    );
  await requireDirectory(environment);
  requireItsDatabase(environment);
  prepareDataDirectory(environment.dataDir);
  const node = await StoppedNode.open(environment, createRegistry(), databaseOf(environment));
  try {
    await work(node, environment);
  } finally {
    await node.close();
  }
}

/** Runs `work` on the database alone, without migrating it. */
export async function onDatabase(work: (dataSource: DataSource) => Promise<void>): Promise<void> {
  const environment = parseEnvironment(process.env);
  const { databaseUrl, dataDir } = environment;
  if (databaseUrl === null && !existsSync(join(dataDir, 'postgres')))
    throw new WrongUsage(
      `There is no database in ${dataDir}. Set DATABASE_URL or DATA_DIR to the value that the node uses.`,
    );
  const database = databaseOf(environment);
  try {
    await work(await database.connect([]));
  } finally {
    await database.stop();
  }
}

function databaseOf(environment: Environment): NodeDatabase {
  const level = process.env['LOG_LEVEL'] ? environment.logLevel : 'warn';
  return new NodeDatabase(environment, new PinoLogger({ pinoHttp: [{ level }, process.stderr] }));
}

/** Prints to stdout. The command keeps running if stdout is closed. */
export function say(...lines: readonly string[]): void {
  writeText(process.stdout, `${lines.join('\n')}\n`);
}

function messageOf(error: unknown): string {
  if (error instanceof DirectoryInUse) return `${error.message} Stop the node first.`;
  if (error instanceof BackupRefused) return `Nothing was changed: ${error.message}.`;
  if (error instanceof Rejected) return `${error.code}: ${error.message}`;
  return error instanceof Error ? error.message : String(error);
}
