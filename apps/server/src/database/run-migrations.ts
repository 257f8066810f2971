import { setTimeout as delay } from 'node:timers/promises';
import { DataSource, MigrationExecutor } from 'typeorm';
import type { QueryRunner } from 'typeorm';
import type { PostgresDataSourceOptions } from 'typeorm/driver/postgres/PostgresDataSourceOptions.js';
import { DatabaseError, openDatabase } from './open-database';
import { settingsAfterBegin } from './session-settings';
import { errorText } from './transient-error';

/** An arbitrary number for the advisory lock, which nothing else uses in this database. */
const migrationLock = 7_205_759_403;
const pollMs = 100;
const diskFull = '53100';
/**
 * Since PostgreSQL 15 only the owner of a database may create tables in it (42501). 3F000: no schema of the search path
 * exists.
 */
const withoutRight: ReadonlySet<unknown> = new Set(['42501', '3F000']);

/**
 * Migrates the schema to this build. Migrations of newer builds may have run before: what they add stays empty until
 * the cluster runs at a version that this build refuses (docs/operate/upgrade.md).
 */
export async function runMigrations(dataSource: DataSource, waitMs = 60_000): Promise<readonly string[]> {
  return changingSchema(dataSource, waitMs, async (executor) => {
    const done = await executor.executePendingMigrations();
    return done.map(({ name }) => name);
  });
}

/**
 * Only one process migrates at a time. It uses its own connection without a time limit for statements, because an index
 * over a large table takes long.
 */
export async function changingSchema<Result>(
  dataSource: DataSource,
  waitMs: number,
  change: (executor: MigrationExecutor, runner: QueryRunner) => Promise<Result>,
): Promise<Result> {
  const options = dataSource.options as PostgresDataSourceOptions;
  const extra = { ...(options.extra as object), query_timeout: 0 };
  const own = new DataSource({ ...options, entities: [], poolSize: 1, extra });
  await openDatabase(own, { waitMs });
  try {
    const runner = own.createQueryRunner();
    const client = (await runner.connect()) as object;
    // All in one transaction: behind a pooler, the next transaction may run in another session, without the lock and
    // the settings.
    await runner.startTransaction();
    await runner.query(settingsAfterBegin(client));
    await runner.query('SET LOCAL statement_timeout = 0');
    await runner.query('SET LOCAL idle_in_transaction_session_timeout = 0');
    await lockMigrations(runner, waitMs);
    const result = await change(new MigrationExecutor(own, runner), runner);
    await runner.commitTransaction();
    return result;
  } catch (error) {
    const { code } = error as { readonly code?: string };
    if (withoutRight.has(code)) throw notAllowed(error);
    throw code === diskFull ? withoutRoom(error) : error;
  } finally {
    await own.destroy(); // ends the transaction, and with it the lock
  }
}

function notAllowed(error: unknown): DatabaseError {
  return new DatabaseError(
    `The user in DATABASE_URL may not make tables there: ${errorText(error)}. Make it the owner of the database, or give it ` +
      'the right with "GRANT USAGE, CREATE ON SCHEMA public TO ...", then start this node again.',
    error,
  );
}

function withoutRoom(error: unknown): DatabaseError {
  return new DatabaseError(
    `The disk of the database is full: ${errorText(error)}. Make room there (in DATA_DIR, unless DATABASE_URL names another ` +
      'server), then start this node again.',
    error,
  );
}

async function lockMigrations(runner: QueryRunner, waitMs: number): Promise<void> {
  for (const deadline = Date.now() + waitMs; ; await delay(pollMs)) {
    const [found] = (await runner.query('SELECT pg_try_advisory_xact_lock($1) AS locked', [migrationLock])) as {
      locked: boolean;
    }[];
    if (found?.locked) return;
    if (Date.now() >= deadline) {
      throw new DatabaseError(
        `Another process has been changing the schema of this database for more than ${waitMs / 1000} s. ` +
          'Wait until it has finished, then start this node again.',
      );
    }
  }
}
