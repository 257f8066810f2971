import 'reflect-metadata';
import type { DataSource, QueryRunner } from 'typeorm';
import { setUnusualDefaults } from '../../support/postgres/database-defaults';
import { describeUnless } from '../../support/runner/skip-reasons';
import { openedDataSource } from '../../support/storage/persisted-node';
import { PgBouncer, type PoolMode, withoutPgBouncer } from '../../support/postgres/pgbouncer';
import { createTestDatabase } from '../../support/postgres/postgres';
import { migrations } from '../../../apps/server/src/storage/database/migrations';
import { openDatabase } from '../../../apps/server/src/storage/database/open-database';
import { runMigrations } from '../../../apps/server/src/storage/database/run-migrations';

/** Takes longer than both the database's default and the node's statement timeout. */
class SlowMigration9999999999999 {
  up(runner: QueryRunner): Promise<unknown> {
    return runner.query('SELECT pg_sleep(0.7)');
  }
}
const withSlowMigration = ({ options }: DataSource): DataSource =>
  ({ options: { ...options, migrations: [...migrations, SlowMigration9999999999999] } }) as unknown as DataSource;

describeUnless(withoutPgBouncer, 'behind PgBouncer', () => {
  it.each<[PoolMode, string, boolean]>([
    ['session', 'kept', false],
    ['transaction', 'kept', false],
    ['transaction', 'new', true],
  ])(
    'in %s mode, migrates a database with non-standard defaults exactly once (%s sessions)',
    async (mode, _which, isNew) => {
      const database = await createTestDatabase();
      await setUnusualDefaults(database);
      const bouncer = await PgBouncer.inFrontOf(database.url, mode, { opensSessionEachTime: isNew });
      const dataSource = await openedDataSource(bouncer.url, { statementTimeoutMs: 600 });
      try {
        expect(await runMigrations(withSlowMigration(dataSource))).toHaveLength(migrations.length + 1);
        // A lock left behind in a pooled session would block this.
        for (const _start of [1, 2, 3]) expect(await runMigrations(withSlowMigration(dataSource), 500)).toEqual([]);
      } finally {
        await dataSource.destroy();
        await bouncer.close();
        await database.drop();
      }
    },
  );

  it('in statement mode, fails immediately with advice', async () => {
    const database = await createTestDatabase();
    const bouncer = await PgBouncer.inFrontOf(database.url, 'statement');
    const dataSource = await openedDataSource(bouncer.url);
    try {
      const message =
        /The pooler at 127\.0\.0\.1:\d+\/test_\w+ does not allow transactions.*set pool_mode to transaction or session/;
      await expect(openDatabase(dataSource, { waitMs: 60_000 })).rejects.toThrow(message);
    } finally {
      await dataSource.destroy();
      await bouncer.close();
      await database.drop();
    }
  });
});
