import type { DataSource, MigrationInterface, QueryRunner } from 'typeorm';
import { DatabaseError } from './open-database';
import { withMigrationLock } from './run-migrations';
import { quote } from './table-layout';

interface Column {
  readonly table: string;
  readonly column: string;
}

/**
 * Reverts the latest migration and returns its name. Refuses to drop a column that contains data: the cluster is then
 * already using the new schema, and an older build could not continue from it anyway.
 */
export async function revertMigration(dataSource: DataSource, waitMs = 60_000): Promise<string> {
  return withMigrationLock(dataSource, waitMs, async (executor, runner) => {
    await requireNotInUse(runner);
    const [newest] = (await runner.hasTable('migrations'))
      ? ((await runner.query('SELECT name FROM migrations ORDER BY id DESC LIMIT 1')) as { name: string }[])
      : [];
    if (!newest) throw new DatabaseError('This database has no migration to revert.');
    const { name } = newest;
    const migration = runner.connection.migrations.find(
      (candidate) => (candidate.name ?? candidate.constructor.name) === name,
    );
    if (!migration) {
      throw new DatabaseError(`The migration ${name} belongs to a newer build. Use that build to revert it.`);
    }
    for (const dropped of await findDroppedColumns(migration, runner)) await requireEmpty(dropped, name, runner);
    await executor.undoLastMigration();
    return name;
  });
}

async function requireNotInUse(runner: QueryRunner): Promise<void> {
  const nodes = (await runner.query(
    `SELECT 1 FROM pg_stat_activity WHERE datname = current_database() AND application_name = 'config-guardian persister'`,
  )) as readonly unknown[];
  if (nodes.length > 0) throw new DatabaseError('A node is using this database. Stop it first.');
}

async function findDroppedColumns(migration: MigrationInterface, runner: QueryRunner): Promise<readonly Column[]> {
  const before = await listColumns(runner);
  await runner.startTransaction();
  try {
    await migration.down(runner);
    const remaining = new Set((await listColumns(runner)).map(({ table, column }) => `${table}.${column}`));
    return before.filter(({ table, column }) => !remaining.has(`${table}.${column}`));
  } finally {
    await runner.rollbackTransaction();
  }
}

/**
 * Lists all columns except those of `raft_meta`, which are safe to drop because the node rewrites missing values
 * there.
 */
const listColumns = (runner: QueryRunner): Promise<readonly Column[]> =>
  runner.query(`SELECT table_name AS "table", column_name AS "column" FROM information_schema.columns
    WHERE table_schema = current_schema() AND table_name <> 'raft_meta' ORDER BY 1, 2`) as Promise<readonly Column[]>;

async function requireEmpty({ table, column }: Column, migration: string, runner: QueryRunner): Promise<void> {
  const rows = (await runner.query(
    `SELECT 1 FROM ${quote(table)} WHERE ${quote(column)} IS NOT NULL LIMIT 1`,
  )) as readonly unknown[];
  if (rows.length === 0) return;
  throw new DatabaseError(
    `Reverting ${migration} would delete the data in ${table}.${column}. Nothing was changed. To downgrade a ` +
      'cluster that has used the new schema, restore a backup from before the upgrade (docs/operate/upgrade.md).',
  );
}
