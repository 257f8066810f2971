import 'reflect-metadata';
import { Client } from 'pg';
import type { DataSource } from 'typeorm';
import { eventually } from '../../../../../../test/support/common/eventually';
import {
  aMigratedDatabase,
  openedDataSource,
  PersistedNode,
} from '../../../../../../test/support/storage/persisted-node';
import type { TestDatabase } from '../../../../../../test/support/postgres/postgres';
import {
  aConfigRow,
  aProjectRow,
  aRevisionRow,
  aSchemaRow,
  aUserRow,
} from '../../../../../../test/support/storage/rows';
import { databaseRows, stateRows } from '../../../../../../test/support/storage/state-rows';
import { persisterDefaults } from './options';

describe('Persister', () => {
  let database: TestDatabase;
  let dataSource: DataSource;

  beforeEach(async () => {
    database = await aMigratedDatabase();
    dataSource = await openedDataSource(database.url);
  });

  afterEach(async () => {
    await dataSource.destroy();
    await database.drop();
  });

  const baseRows = {
    put: [
      ['projects', aProjectRow('project-1')],
      ['projects', aProjectRow('project-2')],
      ['schemas', aSchemaRow('schema-1')],
    ] as const,
  };
  const lockRaftMeta = async () => {
    const client = new Client({ connectionString: database.url });
    await client.connect();
    await client.query('BEGIN');
    await client.query('SELECT 1 FROM raft_meta FOR UPDATE');
    return () => client.end();
  };

  it('writes the rows of every change, the history and the applied index', async () => {
    const node = await PersistedNode.boot(dataSource);
    node.change(baseRows, {
      put: [['configs', aConfigRow('project-1', 'a.b', { content: '{"k":"\\u0000 \\" \\\\ é 😀"}' })]],
      append: [['config_revisions', aRevisionRow('project-1', 'a.b', 1)]],
    });
    await node.flush();
    expect(await databaseRows(dataSource)).toEqual(stateRows(node.machine));
    const history = await databaseRows(dataSource, 'history');
    expect(history['config_revisions']).toHaveLength(1);
    expect(history['audit_records']).toHaveLength(2);
    expect(history['command_outcomes']).toHaveLength(2);
    const [meta] = await dataSource.query<object[]>('SELECT * FROM raft_meta');
    expect(meta).toMatchObject({
      applied_index: '2',
      row_hash: node.machine.position.rowHash,
      audit_head_hash: node.machine.position.auditHead.hash,
      membership: '{"voters":["node-1"]}',
    });
    await node.persister.stop();
  });

  it('handles two rows swapping a unique value, and a row being recreated, in one transaction', async () => {
    const node = await PersistedNode.boot(dataSource);
    node.change(baseRows);
    await node.flush();
    node.change(
      { put: [['projects', aProjectRow('project-1', { name: 'between' })]] },
      { put: [['projects', aProjectRow('project-2', { name: 'name of project-1' })]] },
      { put: [['projects', aProjectRow('project-1', { name: 'name of project-2' })]] },
      { put: [['configs', aConfigRow('project-1', 'gone')]] },
      { remove: [['configs', 'project-1', 'gone']] },
      { remove: [['schemas', 'schema-1']] },
      { put: [['schemas', aSchemaRow('schema-1', { name: 'again' })]] },
    );
    await node.flush();
    expect(await databaseRows(dataSource)).toEqual(stateRows(node.machine));
    await node.persister.stop();
  });

  it('cascades a deletion but keeps rows that were moved to another parent first', async () => {
    const node = await PersistedNode.boot(dataSource);
    node.change(baseRows, {
      put: [
        ['configs', aConfigRow('project-1', 'a')],
        [
          'api_keys',
          { hash: 'h1', projectId: 'project-1', hint: 'x', expiresAt: null, createdAt: '2026-01-01T00:00:00.000Z' },
        ],
        [
          'api_keys',
          { hash: 'h2', projectId: 'project-1', hint: 'y', expiresAt: null, createdAt: '2026-01-01T00:00:00.000Z' },
        ],
      ],
    });
    await node.flush();
    node.change(
      {
        put: [
          [
            'api_keys',
            { hash: 'h2', projectId: 'project-2', hint: 'y', expiresAt: null, createdAt: '2026-01-01T00:00:00.000Z' },
          ],
        ],
      },
      { remove: [['projects', 'project-1']] },
    );
    await node.flush();
    const rows = await databaseRows(dataSource);
    expect(rows).toEqual(stateRows(node.machine));
    expect(rows['configs']).toEqual([]);
    expect(rows['api_keys']).toHaveLength(1);
    await node.persister.stop();
  });

  it('prunes outcomes that are older than the exactly-once window', async () => {
    const node = await PersistedNode.boot(dataSource, { windowLength: 10 });
    for (let n = 0; n < 25; n++) node.change({});
    await node.flush();
    const remaining = await dataSource.query<{ index: string }[]>('SELECT index FROM command_outcomes ORDER BY index');
    expect(remaining.map(({ index }) => Number(index))).toEqual(Array.from({ length: 10 }, (_, n) => 16 + n));
    expect(node.machine.window.size).toBe(10);
    await node.persister.stop();
  });

  it('commits synchronously within the interval and reports the durable index', async () => {
    const node = await PersistedNode.boot(dataSource, { syncIntervalMs: 30 });
    const index = node.change(baseRows);
    await eventually(() => node.durableIndexes.includes(index));
    expect(node.persister.status()).toMatchObject({
      flushedIndex: index,
      durableIndex: index,
      pendingEntries: 0,
      pendingBytes: 0,
    });
    await node.persister.stop();
  });

  it('keeps written rows in memory until a synchronous commit', async () => {
    const node = await PersistedNode.boot(dataSource, { syncIntervalMs: 3_600_000 });
    node.change({});
    await eventually(() => node.durableIndexes.length === 1);
    node.change(baseRows);
    await node.flush();
    expect(node.persister.status()).toMatchObject({ durableIndex: 1, flushedIndex: 2, pendingEntries: 1 });
    node.persister.sync();
    await eventually(() => node.durableIndexes.includes(2));
    expect(node.persister.status()).toMatchObject({ durableIndex: 2, pendingEntries: 0 });
    await node.persister.stop();
  });

  it('measures a stall from the last part of a large batch that the database accepted', async () => {
    let skippedMs = 0;
    const clock = { ...persisterDefaults.clock, monotonic: () => performance.now() + skippedMs };
    const node = await PersistedNode.boot(dataSource, { clock });
    node.change(baseRows);
    await node.flush();
    await dataSource.transaction(async (transaction) => {
      await transaction.query('LOCK TABLE audit_records');
      node.change({ put: [['configs', aConfigRow('project-1', 'a', { content: `"${'x'.repeat(2_100_000)}"` })]] });
      skippedMs = 3_600_000;
      expect(node.persister.stalledMs).toBeGreaterThanOrEqual(skippedMs);
      await eventually(() => node.persister.stalledMs < skippedMs);
    });
    await node.persister.stop();
  });

  it('applies backpressure while the database is stalled, and loses nothing', async () => {
    await dataSource.destroy();
    dataSource = await openedDataSource(database.url, { statementTimeoutMs: 2_000 });
    const node = await PersistedNode.boot(dataSource, { maxPendingRows: 30 });
    const unlock = await lockRaftMeta();
    let admitted = 0;
    const writer = (async () => {
      for (; admitted < 100; admitted++) {
        await node.persister.ready();
        node.change({ put: [['users', aUserRow(`user-${admitted}`)]] });
      }
    })();
    await eventually(() => node.persister.status().pendingRows >= 30);
    await eventually(() => node.warnings.join().includes('statement timeout'));
    expect(admitted).toBeLessThanOrEqual(10);
    expect(node.persister.status().flushedIndex).toBe(0);
    const flush = node.persister.waitForFlush(node.index, AbortSignal.timeout(50));
    await expect(flush).rejects.toMatchObject({ name: 'TimeoutError' });
    await unlock();
    await writer;
    await node.flush();
    expect(await databaseRows(dataSource)).toEqual(stateRows(node.machine));
    await node.persister.stop();
  });

  it('resumes without loss or duplicates when its connection is terminated repeatedly', async () => {
    const node = await PersistedNode.boot(dataSource, { batchDelayMs: 0 });
    node.change(baseRows);
    for (let n = 0; n < 400; n++) {
      await node.persister.ready();
      node.change({
        put: [['configs', aConfigRow('project-1', `key-${n % 17}`, { version: n })]],
        append: [['config_revisions', aRevisionRow('project-1', `key-${n % 17}`, n)]],
      });
      if (n % 20 === 0)
        await eventually('the persister is connected', async () => (await endPersisterSessions()) || undefined);
      await new Promise((resolve) => setImmediate(resolve));
    }
    await node.flush();
    expect(await databaseRows(dataSource)).toEqual(stateRows(node.machine));
    const history = await databaseRows(dataSource, 'history');
    expect(history['config_revisions']).toHaveLength(400);
    expect(history['audit_records']).toHaveLength(401);
    await node.persister.stop();
  });

  it("waits for a lost connection's transaction instead of writing concurrently", async () => {
    const node = await PersistedNode.boot(dataSource, { syncIntervalMs: 3_600_000 });
    node.change(baseRows);
    await node.flush();
    const unlock = await lockRaftMeta(); // The lock simulates the server side of a connection that the node has abandoned.
    await endPersisterSessions();
    node.change({ put: [['users', aUserRow('user-1')]] });
    await new Promise((resolve) => setTimeout(resolve, 100));
    expect(node.persister.status().flushedIndex).toBe(1);
    await unlock();
    await node.flush();
    expect(await databaseRows(dataSource)).toEqual(stateRows(node.machine));
    await node.persister.stop();
  });

  it('halts the node when another process changes the applied index', async () => {
    const node = await PersistedNode.boot(dataSource);
    node.change(baseRows);
    await node.flush();
    await eventually(() => node.persister.status().durableIndex === 1);
    await dataSource.query('UPDATE raft_meta SET applied_index = 7');
    node.change({});
    expect((await node.fatal).message).toMatch(/no longer at index 1.*another process is writing to it/s);
    await expect(node.persister.waitForFlush(2)).rejects.toThrow('another process');
    await expect(node.persister.ready()).rejects.toThrow('another process');
    await node.persister.stop();
  });

  it('halts the node when the database has lost rows that are no longer in memory', async () => {
    const node = await PersistedNode.boot(dataSource, { syncIntervalMs: 1 });
    const index = node.change(baseRows, {});
    await eventually(() => node.durableIndexes.includes(index));
    await dataSource.query('UPDATE raft_meta SET applied_index = 1');
    await endPersisterSessions();
    expect((await node.fatal).message).toMatch(/rolled back to index 1, below 2.*must be loaded again/s);
  });

  it('halts the node when a row can never be stored, naming the table and constraint but no value', async () => {
    const node = await PersistedNode.boot(dataSource);
    await dataSource.query(`ALTER TABLE users ADD CONSTRAINT no_secret CHECK (password_hash <> 'secret')`);
    node.change({ put: [['users', aUserRow('user-1', { passwordHash: 'secret' })]] });
    const { message } = await node.fatal;
    expect(message).toMatch(/cannot store the state.*SQLSTATE 23514, users, no_secret/);
    expect(message).not.toContain('user-1@');
  });

  it('writes everything and commits synchronously when it stops', async () => {
    const node = await PersistedNode.boot(dataSource, { syncIntervalMs: 3_600_000 });
    const index = node.change(baseRows);
    await node.persister.stop();
    expect(node.durableIndexes.at(-1)).toBe(index);
    const restarted = await PersistedNode.boot(dataSource, {}, node.entries);
    expect(restarted.machine.hash).toBe(node.machine.hash);
    await restarted.persister.stop();
  });

  it('stops when the database hangs, and catches up from the log on the next start', async () => {
    const node = await PersistedNode.boot(dataSource, { stopTimeoutMs: 100 });
    const unlock = await lockRaftMeta();
    node.change(baseRows);
    await node.persister.stop();
    expect(node.warnings.join()).toContain('the rest is in the log');
    await unlock();
    const restarted = await PersistedNode.boot(dataSource, {}, node.entries);
    await restarted.flush();
    expect(restarted.machine.hash).toBe(node.machine.hash);
    expect(await databaseRows(dataSource)).toEqual(stateRows(node.machine));
    await restarted.persister.stop();
  });

  it('rejects entries that are out of order', async () => {
    const node = await PersistedNode.boot(dataSource);
    node.change({});
    expect(() => node.persister.enqueue([], node.machine.position, '{}')).not.toThrow();
    const stale = { index: 1, commandId: null, outcome: null, duplicate: false, changes: [], events: [] };
    expect(() => node.persister.enqueue([stale], node.machine.position, '{}')).toThrow('instead of 2');
    await node.persister.stop();
  });

  async function endPersisterSessions(): Promise<number> {
    const ended = await dataSource.query<unknown[]>(
      `SELECT pg_terminate_backend(pid) FROM pg_stat_activity
        WHERE datname = current_database() AND application_name = 'config-guardian persister'`,
    );
    return ended.length;
  }
});
