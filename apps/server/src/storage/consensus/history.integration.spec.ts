import 'reflect-metadata';
import type { DataSource } from 'typeorm';
import { aMigratedDatabase, openedDataSource, PersistedNode } from '../../../../../test/support/storage/persisted-node';
import type { TestDatabase } from '../../../../../test/support/postgres/postgres';
import { aProjectRow } from '../../../../../test/support/storage/rows';
import { Deadline } from '../../common/deadline';
import type { NodeDatabase } from '../database/node-database';
import { AuditRecordEntity } from './tables/audit-record.entity';
import type { ConsensusService } from './consensus.service';
import { History } from './history';

describe('History', () => {
  let database: TestDatabase;
  let dataSource: DataSource;
  let node: PersistedNode;
  let history: History;

  beforeEach(async () => {
    database = await aMigratedDatabase();
    dataSource = await openedDataSource(database.url, { poolMax: 1 });
    node = await PersistedNode.boot(dataSource);
    for (const n of [1, 2, 3]) node.change({ put: [['projects', aProjectRow(`project-${n}`)]] });
    await node.flush();
    // Simulates a node that has not noticed a database crash and still reports everything as flushed.
    const consensus = { waitForFlush: () => Promise.resolve() } as unknown as ConsensusService;
    history = new History(consensus, { dataSource } as unknown as NodeDatabase);
  });

  afterEach(async () => {
    await node.persister.stop();
    await dataSource.destroy();
    await database.drop();
  });

  const setAppliedIndex = (index: number) => dataSource.query('UPDATE raft_meta SET applied_index = $1', [index]);
  const recordsAt = (index: number, milliseconds = 10_000) =>
    history.at(index, Deadline.after(milliseconds), (transaction) => transaction.count(AuditRecordEntity));

  it('waits until the transaction sees the index, without holding a connection', async () => {
    await setAppliedIndex(2);
    const records = recordsAt(3);
    expect(await recordsAt(2)).toBe(3);
    await setAppliedIndex(3);
    expect(await records).toBe(3);
  });

  it('rejects with not-ready at the deadline', async () => {
    await setAppliedIndex(2);
    const outcome = { code: 'not-ready', detail: { retryAfterSeconds: 1 } };
    await expect(recordsAt(3, 60)).rejects.toMatchObject(outcome);
    await setAppliedIndex(3);
  });

  it('runs all queries in one read-only snapshot and always ends the transaction', async () => {
    const other = await openedDataSource(database.url);
    const counts = await history.at(3, Deadline.after(10_000), async (transaction) => {
      const before = await transaction.count(AuditRecordEntity);
      await other.query('DELETE FROM audit_records WHERE index = 3');
      return [before, await transaction.count(AuditRecordEntity)];
    });
    await other.destroy();
    expect(counts).toEqual([3, 3]);
    const writing = history.at(3, Deadline.after(10_000), (transaction) =>
      transaction.query('DELETE FROM audit_records'),
    );
    await expect(writing).rejects.toThrow('read-only transaction');
    expect(await recordsAt(3)).toBe(2);
  });

  it('reads a page with an index scan even before PostgreSQL has table statistics', async () => {
    await dataSource.query(`INSERT INTO config_revisions
        (project_id, key, version, operation, content, schema_id, schema_version, mod_index, created_at)
      SELECT 'project-1', 'config-' || n % 200, n, 'update', repeat('x', 400), 'schema', 1, n, now()
        FROM generate_series(1, 80000) n`);
    const plan = await history.at(3, Deadline.after(10_000), (transaction) =>
      transaction.query<Record<string, string>[]>(`EXPLAIN SELECT version, octet_length(content) FROM config_revisions
        WHERE project_id = 'project-1' AND key = 'config-7' ORDER BY version DESC LIMIT 11`),
    );
    expect(plan.map((line) => line['QUERY PLAN']).join('\n')).toMatch(/^Limit[^]*Index Scan Backward using/);
  });
});
