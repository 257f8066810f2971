import 'reflect-metadata';
import type { DataSource } from 'typeorm';
import type { TestDatabase } from '../../../../../../test/support/postgres/postgres';
import { aMigratedDatabase, openedDataSource } from '../../../../../../test/support/storage/persisted-node';
import { findEndingWrites } from './ending-writes';

const recentCount = 100;
const rowsReadSql = `SELECT (seq_tup_read + idx_tup_fetch)::integer AS count FROM pg_stat_xact_user_tables
  WHERE relname = 'config_revisions'`;

describe('the search for ending writes', () => {
  let database: TestDatabase;
  let dataSource: DataSource;

  beforeAll(async () => {
    database = await aMigratedDatabase();
    dataSource = await openedDataSource(database.url);
    await dataSource.query('ALTER TABLE config_revisions SET (autovacuum_enabled = false)');
  });

  afterAll(async () => {
    await dataSource.destroy();
    await database.drop();
  });

  /** Searches the recent versions of a new config, right after they were written. */
  async function countRowsRead(key: string, versionCount: number): Promise<number> {
    await dataSource.query(
      `INSERT INTO config_revisions (project_id, key, version, operation, content, schema_id, schema_version, mod_index, created_at)
        SELECT 'project', $1, n, 'update', '{}', 'schema', 1, n, now() FROM generate_series(1, $2::integer) n`,
      [key, versionCount],
    );
    return dataSource.transaction(async (transaction) => {
      const readCount = async (): Promise<number> =>
        (await transaction.query<[{ count: number }]>(rowsReadSql))[0].count;
      // `History` does this too.
      await transaction.query('SET LOCAL enable_sort = off');
      const countBefore = await readCount();
      await findEndingWrites(transaction, [{ projectId: 'project', key, afterVersion: versionCount - recentCount }]);
      return (await readCount()) - countBefore;
    });
  }

  it('reads only the recent versions, without statistics and with outdated ones', async () => {
    const withoutStatistics = await countRowsRead('first', 500);
    await dataSource.query('ANALYZE');
    const withOutdatedStatistics = await countRowsRead('second', 5_000);
    expect(Math.max(withoutStatistics, withOutdatedStatistics)).toBeLessThanOrEqual(2 * recentCount);
  });
});
