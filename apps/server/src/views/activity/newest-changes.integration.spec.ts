import 'reflect-metadata';
import type { DataSource } from 'typeorm';
import { aMigratedDatabase, openedDataSource } from '../../../../../test/support/storage/persisted-node';
import type { TestDatabase } from '../../../../../test/support/postgres/postgres';
import { findChangesAt, findNewestChanges } from './newest-changes';

const changeCount = 20_000;
const filter = { projectIds: ['project-1'], range: { after: 0, below: changeCount + 1 }, limit: 3, actorId: 'user-7' };

describe('the search for changes', () => {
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
    await dataSource.query(`INSERT INTO config_revisions
        (project_id, key, version, operation, content, schema_id, schema_version, mod_index, created_at, created_by)
      SELECT 'other-' || n, 'config-' || n % 2, 1, 'create', '{}', 'schema', 1, ${changeCount} + n, now(), 'user-' || n % 3
      FROM generate_series(1, 250) n`);
    await dataSource.query('VACUUM ANALYZE');
  });

  afterAll(async () => {
    await dataSource.destroy();
    await database.drop();
  });

  /** Returns the indexes that a search finds, and the number of rows that each of its queries reads. */
  async function measure(search: () => Promise<readonly { readonly index: number }[]>) {
    const query = jest.spyOn(dataSource.manager, 'query');
    const indexes = (await search()).map(({ index }) => index);
    const statements = [...query.mock.calls];
    query.mockRestore();
    const rowCounts: number[] = [];
    for (const [text, values] of statements) {
      const [explained] = await dataSource.query<{ 'QUERY PLAN': readonly [{ Plan: PlanNode }] }[]>(
        `EXPLAIN (ANALYZE, FORMAT JSON) ${text}`,
        values as unknown[],
      );
      rowCounts.push(rowsRead(explained!['QUERY PLAN'][0].Plan));
    }
    return { indexes, rowCounts };
  }

  it("finds a user's changes without scanning everyone else's", async () => {
    const { indexes, rowCounts } = await measure(() => findNewestChanges(dataSource.manager, filter));
    expect(indexes).toEqual([19_957, 19_907, 19_857]);
    expect(rowCounts[0]).toBeLessThan(20);
  });

  describe('among the suspects of 50 of 250 projects', () => {
    const suspects = Array.from({ length: 50 }, (_, n) => ({
      projectId: `other-${n + 1}`,
      index: changeCount + n + 1,
    }));
    const everything = { range: { after: 0, below: Infinity }, limit: 200 };

    it('takes one query, which reads a few rows for each suspect', async () => {
      const { indexes, rowCounts } = await measure(() => findChangesAt(dataSource.manager, suspects, everything));
      expect(indexes).toEqual(suspects.map(({ index }) => index).toReversed());
      expect(rowCounts).toHaveLength(1);
      expect(rowCounts[0]).toBeLessThan(10 * suspects.length);
    });

    it.each([
      [{ limit: 2 }, [50, 49]],
      [{ range: { after: changeCount + 3, below: changeCount + 6 } }, [5, 4]],
      [{ key: 'config-1', limit: 2 }, [49, 47]],
      [{ actorId: 'user-0', limit: 2 }, [48, 45]],
    ])('applies the filter %j', async (fields, expected) => {
      const changes = await findChangesAt(dataSource.manager, [...suspects, ...suspects], { ...everything, ...fields });
      expect(changes).toEqual(expected.map((n) => ({ projectId: `other-${n}`, index: changeCount + n })));
    });
  });
});

interface PlanNode {
  readonly 'Actual Rows': number;
  readonly 'Actual Loops': number;
  readonly Plans?: readonly PlanNode[];
}

const rowsRead = (node: PlanNode): number =>
  (node.Plans ?? []).reduce((sum, child) => sum + rowsRead(child), node['Actual Rows'] * node['Actual Loops']);
