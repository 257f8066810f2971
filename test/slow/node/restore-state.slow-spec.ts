import { startIndexOf } from '@config-guardian/raft-node';
import 'reflect-metadata';
import type { DataSource } from 'typeorm';
import { eventually } from '../../support/common/eventually';
import { aMigratedDatabase, identity, openedDataSource, PersistedNode } from '../../support/storage/persisted-node';
import type { TestDatabase } from '../../support/postgres/postgres';
import { aConfigRow, aProjectRow, aSchemaRow, aUserRow } from '../../support/storage/rows';
import { aRowRegistry, changeEntry, stateRows } from '../../support/storage/state-rows';
import { restoreState } from '../../../apps/server/src/storage/consensus/restore-state';
import { StateMachine } from '../../../apps/server/src/storage/consensus/state-machine';

describe('restoreState', () => {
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

  const restore = (log = { firstIndex: 1, lastIndex: 1_000 }, owner = identity) =>
    restoreState(dataSource, aRowRegistry(), owner, log);

  /** A stopped node with a few rows, at index 3. */
  const createStoppedNode = async (): Promise<PersistedNode> => {
    const node = await PersistedNode.boot(dataSource);
    node.change(
      {
        put: [
          ['projects', aProjectRow('project-1')],
          ['schemas', aSchemaRow('schema-1')],
        ],
      },
      { put: [['configs', aConfigRow('project-1', 'key')]] },
      {},
    );
    await node.persister.stop();
    return node;
  };

  it('claims an empty database and starts at index 0', async () => {
    const machine = await restore({ firstIndex: 1, lastIndex: 0 });
    expect(machine.position).toEqual(new StateMachine(aRowRegistry()).position);
    const [meta] = await dataSource.query<object[]>('SELECT * FROM raft_meta');
    expect(meta).toMatchObject({ cluster_id: 'cluster', node_id: 'node-1', incarnation: 'first', applied_index: '0' });
    expect((await restore()).hash).toBe(machine.hash);
  });

  it("starts only at its cluster's start index", async () => {
    const start = startIndexOf(identity.clusterId);
    await expect(restore({ firstIndex: start + 2, lastIndex: start + 9 })).rejects.toThrow(/the log starts at/);
    const machine = await restore({ firstIndex: start + 1, lastIndex: start });
    expect(machine.position).toEqual({ ...new StateMachine(aRowRegistry()).position, index: start });
    expect((await restore({ firstIndex: start + 1, lastIndex: start + 9 })).position).toEqual(machine.position);
  });

  it('restores rows, position and command outcomes, and continues from there', async () => {
    const node = await createStoppedNode();
    const machine = await restore();
    expect(machine.hash).toBe(node.machine.hash);
    expect(machine.position).toEqual(node.machine.position);
    expect(stateRows(machine)).toEqual(stateRows(node.machine));
    const again = machine.apply(changeEntry(4, {}, 'command-2'));
    expect(again).toMatchObject({ duplicate: true, outcome: { status: 'applied' } });
  });

  it('reads more rows than fit in one chunk', async () => {
    const node = await PersistedNode.boot(dataSource);
    const users = Array.from({ length: 5_000 }, (_, n) => ({ put: [['users', aUserRow(`user-${n}`)] as const] }));
    node.change(...users, { put: [['users', aUserRow('the last')]] });
    await node.persister.waitForFlush(node.machine.position.index);
    await node.persister.stop();
    const machine = await restore({ firstIndex: 1, lastIndex: 10_000 });
    expect(machine.hash).toBe(node.machine.hash);
    expect(machine.state.table('users').size).toBe(5_001);
    expect(machine.window.size).toBe(5_001);
  });

  it.each([
    [
      'another cluster',
      { clusterId: 'other' },
      /belongs to node node-1 \(first\) of cluster cluster.*DATABASE_URL or DATA_DIR/,
    ],
    ['another node', { nodeId: 'node-2' }, /the data directory belongs to node node-2.*DATABASE_URL or DATA_DIR/],
    [
      'another incarnation',
      { incarnation: 'second' },
      /data directory was emptied or replaced.*Put the old data directory back/,
    ],
  ])('rejects a database of %s and says what to do', async (_what, other, message) => {
    await createStoppedNode();
    await expect(restore(undefined, { ...identity, ...other })).rejects.toThrow(message);
  });

  it('rejects a database that is ahead of the log', async () => {
    await createStoppedNode();
    await expect(restore({ firstIndex: 1, lastIndex: 2 })).rejects.toThrow(
      /is at index 3, ahead of the log, which ends at 2.*latest data directory back/,
    );
    await expect(restore({ firstIndex: 1, lastIndex: 3 })).resolves.toBeDefined();
  });

  it("rejects a database that is behind the log's first entry, without claiming it", async () => {
    await expect(restore({ firstIndex: 500, lastIndex: 900 })).rejects.toThrow(
      /is at index 0, but the log starts at 500.*latest database back/,
    );
    expect(await dataSource.query('SELECT * FROM raft_meta')).toEqual([]);
    await createStoppedNode();
    await expect(restore({ firstIndex: 5, lastIndex: 9 })).rejects.toThrow(/the log starts at 5/);
    await expect(restore({ firstIndex: 4, lastIndex: 9 })).resolves.toBeDefined();
  });

  it.each([
    ['changed', `UPDATE configs SET content = '{"a":2}'`],
    ['deleted', 'DELETE FROM configs'],
    ['added', `INSERT INTO users SELECT 'x', 'x@example.com', null, 'h', true, 1, now(), null, now(), null`],
  ])('rejects rows that were %s with SQL', async (_what, sql) => {
    await createStoppedNode();
    await dataSource.query(sql);
    await expect(restore()).rejects.toThrow(/do not match the hash.*at index 3.*backup/);
  });

  it('rejects rows without an owner record', async () => {
    await createStoppedNode();
    await dataSource.query('DELETE FROM raft_meta');
    await expect(restore()).rejects.toThrow(/has rows in \w+ but no record of which node owns them/);
  });

  it('lets only one of two concurrent nodes claim an empty database', async () => {
    const requested = ['node-1', 'node-2'].map((nodeId) => restore(undefined, { ...identity, nodeId }));
    const results = await Promise.allSettled(requested);
    expect(results.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected']);
    const rejected = results.find((result) => result.status === 'rejected');
    expect(String(rejected?.reason)).toMatch(/at the same time|belongs to node/);
  });

  it('waits for an in-flight commit of the previous process', async () => {
    await createStoppedNode();
    const previousProcess = dataSource.createQueryRunner();
    await previousProcess.startTransaction();
    await previousProcess.query('UPDATE raft_meta SET applied_index = 4');
    const restoring = restore();
    restoring.catch(() => undefined);
    const isWaitedFor = async (): Promise<boolean> => {
      const [found] = await previousProcess.query(
        'SELECT EXISTS (SELECT FROM pg_locks WHERE NOT granted) AS is_waited_for',
      );
      return found.is_waited_for;
    };
    await eventually(isWaitedFor);
    await previousProcess.commitTransaction();
    await previousProcess.release();
    expect((await restoring).position.index).toBe(4);
  });

  it('makes the restored state durable before starting from it', async () => {
    await restore();
    const walStatus = async (): Promise<{ readonly end: string; readonly is_behind: boolean }> => {
      const [found] = await dataSource.query<{ end: string; is_behind: boolean }[]>(
        'SELECT pg_current_wal_insert_lsn()::text AS end, pg_current_wal_flush_lsn() < pg_current_wal_insert_lsn() AS is_behind',
      );
      return found!;
    };
    const changeServerSetting = async (setting: string): Promise<void> => {
      await dataSource.query(setting);
      await dataSource.query('SELECT pg_reload_conf()');
    };
    const touch = (): Promise<unknown> =>
      dataSource.transaction(async (manager) => {
        await manager.query('SET LOCAL synchronous_commit = off');
        await manager.query('UPDATE raft_meta SET applied_index = applied_index');
      });
    // Otherwise the server would soon flush the commit on its own.
    await changeServerSetting("ALTER SYSTEM SET wal_writer_delay = '10s'");
    let commit = await walStatus();
    for (let tries = 0; tries < 100 && !commit.is_behind; tries++) {
      await touch();
      commit = await walStatus();
    }
    expect(commit.is_behind).toBe(true);
    await restore();
    const [flushed] = await dataSource.query<object[]>('SELECT pg_current_wal_flush_lsn() >= $1::pg_lsn AS is_safe', [
      commit.end,
    ]);
    await changeServerSetting('ALTER SYSTEM RESET wal_writer_delay');
    expect(flushed).toEqual({ is_safe: true });
  });
});
