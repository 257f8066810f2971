import { setTimeout as delay } from 'node:timers/promises';
import { DataSource, MigrationExecutor, type QueryRunner } from 'typeorm';
import type { PostgresDataSourceOptions } from 'typeorm/driver/postgres/PostgresDataSourceOptions.js';
import { DatabaseError, openDatabase } from './open-database';
import { settingsAfterBegin } from './session-settings';
import { errorText } from './transient-error';

/** An arbitrary advisory lock key that nothing else in this database uses. */
const migrationLockKey = 7_205_759_403;
const pollMs = 100;
const diskFullCode = '53100';
/**
 * 42501: since PostgreSQL 15, only a database's owner may create tables in it by default. 3F000: no schema in the
 * search path exists.
 */
const privilegeErrorCodes: ReadonlySet<unknown> = new Set(['42501', '3F000']);

/**
 * Runs this build's pending migrations and returns their names. A newer build may already have run its own migrations.
 * The tables and columns that it added stay empty until the cluster version is raised beyond what this build supports
 * (docs/operate/upgrade.md).
 */
export async function runMigrations(dataSource: DataSource, waitMs = 60_000): Promise<readonly string[]> {
  return withMigrationLock(dataSource, waitMs, async (executor) => {
    const executed = await executor.executePendingMigrations();
    return executed.map(({ name }) => name);
  });
}

/**
 * Runs a schema change under a lock, so that only one process migrates at a time. Uses a dedicated connection without a
 * statement timeout, because indexing a large table can take a long time.
 */
export async function withMigrationLock<Result>(
  dataSource: DataSource,
  waitMs: number,
  change: (executor: MigrationExecutor, runner: QueryRunner) => Promise<Result>,
): Promise<Result> {
  const options = dataSource.options as PostgresDataSourceOptions;
  const extra = { ...(options.extra as object), query_timeout: 0 };
  const dedicated = new DataSource({ ...options, entities: [], poolSize: 1, extra });
  await openDatabase(dedicated, { waitMs });
  try {
    const runner = dedicated.createQueryRunner();
    const client = (await runner.connect()) as object;
    // Use a single transaction: behind a connection pooler, a second transaction may run in another session, which has
    // neither the lock nor the settings.
    await runner.startTransaction();
    await runner.query(settingsAfterBegin(client));
    await runner.query('SET LOCAL statement_timeout = 0');
    await runner.query('SET LOCAL idle_in_transaction_session_timeout = 0');
    await lockMigrations(runner, waitMs);
    const result = await change(new MigrationExecutor(dedicated, runner), runner);
    await runner.commitTransaction();
    return result;
  } catch (error) {
    const { code } = error as { readonly code?: string };
    if (privilegeErrorCodes.has(code)) throw privilegeError(error);
    throw code === diskFullCode ? diskFullError(error) : error;
  } finally {
    await dedicated.destroy(); // Ends the transaction, which releases the lock.
  }
}

function privilegeError(error: unknown): DatabaseError {
  return new DatabaseError(
    `The user in DATABASE_URL is not allowed to create tables: ${errorText(error)}. Make it the owner of the ` +
      'database, or run "GRANT USAGE, CREATE ON SCHEMA public TO ...", then restart this node.',
    error,
  );
}

function diskFullError(error: unknown): DatabaseError {
  return new DatabaseError(
    `The database's disk is full: ${errorText(error)}. Free up space (in DATA_DIR, unless DATABASE_URL is set), ` +
      'then restart this node.',
    error,
  );
}

async function lockMigrations(runner: QueryRunner, waitMs: number): Promise<void> {
  for (const deadline = Date.now() + waitMs; ; await delay(pollMs)) {
    const [row] = (await runner.query('SELECT pg_try_advisory_xact_lock($1) AS locked', [migrationLockKey])) as {
      locked: boolean;
    }[];
    if (row?.locked) return;
    if (Date.now() >= deadline) {
      throw new DatabaseError(
        `Another process has been migrating this database for more than ${waitMs / 1000} s. Wait for it to ` +
          'finish, then restart this node.',
      );
    }
  }
}
