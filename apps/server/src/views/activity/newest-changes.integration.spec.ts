import 'reflect-metadata';
import type { DataSource } from 'typeorm';
import { aMigratedDatabase, openedDataSource } from '../../../../../test/support/storage/persisted-node';
import type { TestDatabase } from '../../../../../test/support/postgres/postgres';
import { findNewestChanges } from './newest-changes';

const changeCount = 20_000;
const filter = { projectIds: ['project-1'], range: { after: 0, below: changeCount + 1 }, limit: 3, actorId: 'user-7' };

describe('findNewestChanges', () => {
  let database: TestDatabase;
  let dataSource: DataSource;

  beforeAll(async () => {
    database = await aMigratedDatabase();
    dataSource = await openedDataSource(database.url);
    await dataSource.query(`INSERT INTO config_revisions
        (project_id, key, version, operation, content, schema_id, schema_version, mod_index, created_at)
      SELECT 'project-1', 'config-' || n % 200, n, 'update', '{}', 'schema', 1, n, now() FROM generate_series(1, ${changeCount}) n`);
    await dataSource.query(`INSERT INTO audit_records (index, at, actor_id, request_id, command, subject_type, subject_id,
        project_id, outcome, summary, previous_hash, hash)
      SELECT n, now(), 'user-' || n % 50, 'request', 'config.update@1', 'config', 'config-' || n % 200,
        'project-1', 'applied', 'Updated', '', '' FROM generate_series(1, ${changeCount}) n`);
    await dataSource.query('VACUUM ANALYZE');
  });

  afterAll(async () => {
    await dataSource.destroy();
    await database.drop();
  });

  it("finds a user's changes without scanning everyone else's", async () => {
    const query = jest.spyOn(dataSource.manager, 'query');
    const changes = await findNewestChanges(dataSource.manager, filter);
    expect(changes.map(({ index }) => index)).toEqual([19_957, 19_907, 19_857]);
    const [text = '', values] = query.mock.calls[0] ?? [];
    query.mockRestore();
    const [explained] = await dataSource.query<{ 'QUERY PLAN': readonly [{ Plan: PlanNode }] }[]>(
      `EXPLAIN (ANALYZE, FORMAT JSON) ${text}`,
      values as unknown[],
    );
    expect(rowsRead(explained!['QUERY PLAN'][0].Plan)).toBeLessThan(20);
  });
});

interface PlanNode {
  readonly 'Actual Rows': number;
  readonly 'Actual Loops': number;
  readonly Plans?: readonly PlanNode[];
}

const rowsRead = (node: PlanNode): number =>
  (node.Plans ?? []).reduce((sum, child) => sum + rowsRead(child), node['Actual Rows'] * node['Actual Loops']);
