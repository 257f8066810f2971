import { DirectoryInUse } from '@config-guardian/raft-node';
import { PinoLogger } from 'nestjs-pino';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { DataSource } from 'typeorm';
import { InvalidBackupError } from '../backup/backup-format';
import { StoppedNode } from '../backup/stopped-node';
import { prepareDataDirectory } from '../../common/data-directory';
import { ignoreWriteErrors, printText as writeText } from '../../common/print';
import { requireExistingDatabase } from '../../common/node-directory';
import { parseSettings, type Settings } from '../../common/settings/settings';
import { Rejected } from '../../common/problems/rejected';
import { InvalidSettingError } from '../../common/settings/setting';
import { NodeDatabase } from '../../storage/database/node-database';
import { createRegistry } from '../app/features';

/** An invalid argument. The message says what is expected. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
}

/** Runs an operator command and sets the exit code: 0 on success, 1 on failure, 2 for a usage or settings error. */
export async function runCommand(command: () => Promise<void>): Promise<void> {
  ignoreWriteErrors(process.stderr);
  try {
    await command();
    process.exitCode = 0;
  } catch (error) {
    const isUsageError = error instanceof InvalidSettingError || error instanceof UsageError;
    writeText(process.stderr, `${messageOf(error)}\n`);
    process.exitCode = isUsageError ? 2 : 1;
  }
}

/**
 * Runs `work` on the log and database of the configured node, which must be stopped. `requireDirectory` rejects an
 * unsuitable DATA_DIR before anything is created in it.
 */
export async function withStoppedNode(
  requireDirectory: (settings: Settings) => Promise<void> | void,
  work: (node: StoppedNode, settings: Settings) => Promise<void>,
): Promise<void> {
  const settings = parseSettings(process.env);
  if (settings.consensus === 'database')
    throw new InvalidSettingError(
      'CONSENSUS',
      '"database"',
      'raft for this command, because replicas that share a database keep no local data. To restore a backup, ' +
        'send it to a running replica: cg api /v1/cluster/restore --input FILE',
    );
  await requireDirectory(settings);
  requireExistingDatabase(settings);
  prepareDataDirectory(settings.dataDir);
  const node = await StoppedNode.open(settings, createRegistry(), databaseOf(settings));
  try {
    await work(node, settings);
  } finally {
    await node.close();
  }
}

/** Runs `work` on the database alone, without migrating it. */
export async function withDatabase(work: (dataSource: DataSource) => Promise<void>): Promise<void> {
  const settings = parseSettings(process.env);
  const { databaseUrl, dataDir } = settings;
  if (databaseUrl === null && !existsSync(join(dataDir, 'postgres')))
    throw new UsageError(
      `There is no database in ${dataDir}. Set DATABASE_URL or DATA_DIR to the value that the node uses.`,
    );
  const database = databaseOf(settings);
  try {
    await work(await database.connect([]));
  } finally {
    await database.stop();
  }
}

function databaseOf(settings: Settings): NodeDatabase {
  const level = process.env['LOG_LEVEL'] ? settings.logLevel : 'warn';
  return new NodeDatabase(settings, new PinoLogger({ pinoHttp: [{ level }, process.stderr] }));
}

/** Prints to stdout. The command keeps running if stdout is closed. */
export function printLines(...lines: readonly string[]): void {
  writeText(process.stdout, `${lines.join('\n')}\n`);
}

function messageOf(error: unknown): string {
  if (error instanceof DirectoryInUse) return `${error.message} Stop the node first.`;
  if (error instanceof InvalidBackupError) return `Nothing was changed: ${error.message}.`;
  if (error instanceof Rejected) return `${error.code}: ${error.message}`;
  return error instanceof Error ? error.message : String(error);
}
