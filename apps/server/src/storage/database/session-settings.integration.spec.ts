import 'reflect-metadata';
import type { DataSource, QueryRunner } from 'typeorm';
import { setUnusualDefaults } from '../../../../../test/support/postgres/database-defaults';
import { openedDataSource } from '../../../../../test/support/storage/persisted-node';
import { createTestDatabase, type TestDatabase } from '../../../../../test/support/postgres/postgres';
import { DatabaseSession } from './database-session';
import { migrations } from './migrations';
import { runMigrations } from './run-migrations';

/** Takes longer than both the database's default and the node's statement timeout. */
class SlowMigration9999999999999 {
  up(runner: QueryRunner): Promise<unknown> {
    return runner.query('SELECT pg_sleep(0.7)');
  }
}
const withSlowMigration = ({ options }: DataSource): DataSource =>
  ({ options: { ...options, migrations: [...migrations, SlowMigration9999999999999] } }) as unknown as DataSource;

const currentSettings = `SELECT current_setting('statement_timeout') AS statement, current_setting('transaction_timeout') AS transaction,
  current_setting('default_transaction_isolation') AS isolation, now() AS now`;

describe('a database with non-standard defaults', () => {
  let database: TestDatabase;
  let dataSource: DataSource;
  beforeAll(async () => {
    database = await createTestDatabase();
    await setUnusualDefaults(database);
    dataSource = await openedDataSource(database.url, { statementTimeoutMs: 600 });
  });
  afterAll(async () => {
    await dataSource.destroy();
    await database.drop();
  });

  it('is migrated without a statement timeout', async () => {
    expect(await runMigrations(withSlowMigration(dataSource))).toHaveLength(migrations.length + 1);
  });

  it("uses the node's timeouts, isolation level and date format", async () => {
    const session = await DatabaseSession.open(dataSource, 'test');
    try {
      const expected = { statement: '600ms', transaction: '0', isolation: 'read committed' };
      for (const [row] of [
        await dataSource.query<[{ now: Date }]>(currentSettings),
        (await session.query<{ now: Date }>(currentSettings)).rows,
      ]) {
        expect(row).toMatchObject(expected);
        expect(Math.abs(Date.now() - Number(row?.now))).toBeLessThan(60_000);
      }
      await session.query('BEGIN');
      // The total exceeds the database's default limit, while each statement stays well within the node's.
      for (let part = 0; part < 6; part += 1) await session.query('SELECT pg_sleep(0.1)');
      await session.query('COMMIT');
    } finally {
      session.close();
    }
  });
});
