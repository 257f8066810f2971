import 'reflect-metadata';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { DataSource, MigrationInterface } from 'typeorm';
import { RewordComments1798100000000 } from '../../../../../migrations/1798100000000-reword-comments';
import { openedDataSource } from '../../../../../test/support/storage/persisted-node';
import { createTestDatabase, type TestDatabase } from '../../../../../test/support/postgres/postgres';
import { migrations } from './migrations';
import { revertMigration } from './revert-migration';
import { withMigrationLock, runMigrations } from './run-migrations';

describe('runMigrations', () => {
  let database: TestDatabase;
  let dataSource: DataSource;

  beforeEach(async () => {
    database = await createTestDatabase();
    dataSource = await openedDataSource(database.url);
  });

  afterEach(async () => {
    await dataSource.destroy();
    await database.drop();
  });

  const columns = `SELECT table_name, column_name, data_type, is_nullable, column_default, collation_name, datetime_precision
    FROM information_schema.columns WHERE table_schema = 'public' ORDER BY 1, 2`;
  const constraints = `SELECT conrelid::regclass::text AS "table", conname, contype, condeferrable, condeferred, pg_get_constraintdef(oid) AS definition
    FROM pg_constraint WHERE connamespace = 'public'::regnamespace ORDER BY 1, 2`;
  const indexes = `SELECT tablename, indexname, indexdef FROM pg_indexes WHERE schemaname = 'public' ORDER BY 1, 2`;
  const comments = `SELECT c.relname, d.objsubid, d.description FROM pg_description d JOIN pg_class c ON c.oid = d.objoid
    WHERE d.classoid = 'pg_class'::regclass AND c.relnamespace = 'public'::regnamespace ORDER BY 1, 2`;

  const catalogs = async () => ({
    columns: await dataSource.query<object[]>(columns),
    constraints:
      await dataSource.query<{ table: string; contype: string; condeferred: boolean; conname: string }[]>(constraints),
    indexes: await dataSource.query<object[]>(indexes),
    comments: await dataSource.query<object[]>(comments),
  });

  it('produces the same schema after migrating up, fully down, and up again', async () => {
    expect(await runMigrations(dataSource)).toHaveLength(migrations.length);
    const first = await catalogs();
    for (const _ of migrations) await dataSource.undoLastMigration();
    const remainingTables = await dataSource.query<{ name: string }[]>(
      `SELECT table_name AS name FROM information_schema.tables WHERE table_schema = 'public'`,
    );
    expect(remainingTables.map(({ name }) => name)).toEqual(['migrations']);
    await runMigrations(dataSource);
    const second = await catalogs();
    expect(second).toEqual(first);
    expect(first.constraints.length).toBeGreaterThan(20);
    expect(first.comments.length).toBeGreaterThan(40);
  });

  it('restores the previous comments when the migration that rewords them is reverted', async () => {
    const position = migrations.findIndex(({ name }) => name.startsWith('RewordComments'));
    const runner = dataSource.createQueryRunner();
    for (const Migration of migrations.slice(0, position)) await (new Migration() as MigrationInterface).up(runner);
    const before = await dataSource.query<object[]>(comments);
    const migration = new RewordComments1798100000000();
    await migration.up(runner);
    expect(await dataSource.query(comments)).not.toEqual(before);
    await migration.down(runner);
    await runner.release();
    expect(await dataSource.query(comments)).toEqual(before);
  });

  it('explains where to free up space when the disk is full', async () => {
    const fill = `DO $$ BEGIN RAISE disk_full USING MESSAGE = 'could not extend file "base/1/2"'; END $$`;
    await expect(withMigrationLock(dataSource, 1_000, (_executor, runner) => runner.query(fill))).rejects.toThrow(
      /^The database's disk is full: could not extend file "base\/1\/2"\. Free up space \(in DATA_DIR, /,
    );
  });

  it('names the required privileges when the user cannot create tables', async () => {
    const guest = `guest_of_${database.name}`;
    await dataSource.query(`REVOKE CREATE ON SCHEMA public FROM PUBLIC; CREATE ROLE ${guest} LOGIN`);
    const asGuest = await openedDataSource(database.url.replace(/\/\/[^@]*@/, `//${guest}@`));
    try {
      await expect(runMigrations(asGuest)).rejects.toThrow(
        /^The user in DATABASE_URL is not allowed to create tables: permission denied for schema public\. Make it the owner/,
      );
    } finally {
      await asGuest.destroy();
      await dataSource.query(`DROP ROLE ${guest}`);
    }
  });

  it('creates the schema that the entities describe', async () => {
    await runMigrations(dataSource);
    const { upQueries } = await dataSource.driver.createSchemaBuilder().log();
    expect(upQueries.map(({ query }) => query)).toEqual([]);
  });

  it('defers all unique and foreign key constraints, and puts none on history tables', async () => {
    await runMigrations(dataSource);
    const { constraints: allConstraints } = await catalogs();
    const keys = allConstraints.filter(({ contype }) => contype === 'u' || contype === 'f');
    expect(keys.length).toBeGreaterThan(10);
    expect(keys.filter(({ condeferred }) => !condeferred)).toEqual([]);
    const history = ['audit_records', 'config_revisions', 'schema_versions', 'command_outcomes'];
    expect(keys.filter(({ table }) => history.includes(table))).toEqual([]);
  });

  it('creates no defaults, generated columns or triggers', async () => {
    await runMigrations(dataSource);
    const allConstraints = await dataSource.query<{ what: string }[]>(`
      SELECT table_name || '.' || column_name AS what FROM information_schema.columns
        WHERE table_schema = 'public' AND table_name <> 'migrations' AND (column_default IS NOT NULL OR is_identity = 'YES' OR is_generated <> 'NEVER')
      UNION ALL SELECT tgname FROM pg_trigger WHERE NOT tgisinternal`);
    expect(allConstraints).toEqual([]);
  });

  it('is safe to run concurrently', async () => {
    const other = await openedDataSource(database.url);
    const results = await Promise.all([runMigrations(dataSource), runMigrations(other), runMigrations(dataSource)]);
    await other.destroy();
    expect(results.map(({ length }) => length).sort()).toEqual([0, 0, migrations.length]);
  });

  it('fails with an explanation when another process holds the lock too long', async () => {
    const runner = dataSource.createQueryRunner();
    await runner.query('SELECT pg_advisory_lock(7205759403)');
    await expect(runMigrations(dataSource, 150)).rejects.toThrow(/Another process has been migrating/);
    await runner.query('SELECT pg_advisory_unlock_all()');
    await runner.release();
  });

  it('accepts a database migrated by a newer build, and keeps its additions', async () => {
    await runMigrations(dataSource);
    await dataSource.query('ALTER TABLE configs ADD COLUMN team text');
    await dataSource.query(
      `INSERT INTO migrations (timestamp, name) VALUES (9999999999999, 'FromTheFuture9999999999999')`,
    );
    expect(await runMigrations(dataSource)).toEqual([]);
    expect(await dataSource.query(`SELECT count(team)::int AS teams FROM configs`)).toEqual([{ teams: 0 }]);
    await expect(revertMigration(dataSource)).rejects.toThrow('FromTheFuture9999999999999 belongs to a newer build');
  });

  it('reverts migrations one by one, as long as no data is lost', async () => {
    await runMigrations(dataSource);
    await dataSource.query(
      `INSERT INTO former_clusters VALUES ('former', 'restored', 1, 2, 3, now(), null, now(), null)`,
    );
    for (const { name } of [...migrations].reverse()) {
      if (name.startsWith('AddFormerClusters')) {
        const dataLossMessage = /would delete the data in former_clusters\.\w+\. Nothing was changed/;
        await expect(revertMigration(dataSource)).rejects.toThrow(dataLossMessage);
        await dataSource.query('DELETE FROM former_clusters');
      }
      expect(await revertMigration(dataSource)).toBe(name);
    }
    await expect(revertMigration(dataSource)).rejects.toThrow('no migration to revert');
    expect(await runMigrations(dataSource)).toHaveLength(migrations.length);
  });

  it('loads every file in migrations/, in name order', () => {
    const files = readdirSync(join(__dirname, '../../../../../migrations'))
      .filter((name) => name.endsWith('.ts'))
      .sort();
    const timestamps = migrations.map(({ name }) => name.slice(-13));
    expect(files.map((name) => name.slice(0, 13))).toEqual(timestamps);
  });
});
