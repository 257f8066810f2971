import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import 'reflect-metadata';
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
  aDeliveryRow,
  aProjectRow,
  aRevisionRow,
  aSchemaRow,
  aSenderRow,
  aWebhookRow,
} from '../../../../../../test/support/storage/rows';
import { aRowRegistry, databaseRows, stateRows } from '../../../../../../test/support/storage/state-rows';
import { installSnapshot, InvalidSnapshotError } from './install-snapshot';
import { readHistory } from './read-history';
import { takeSnapshot } from './take-snapshot';

/** Characters that some readers treat as line breaks, and characters that JSON escapes. */
const text = JSON.stringify({ text: '\u2028 \u2029 \r\n \\ " é 😀' });
const membership = '{"voters":["node-1#a","node-2#b"]}';

describe('state snapshots', () => {
  const databases: TestDatabase[] = [];
  const sources: DataSource[] = [];
  let directory: string;

  const aNode = async (): Promise<PersistedNode> => {
    const database = await aMigratedDatabase();
    databases.push(database);
    const source = await openedDataSource(database.url);
    sources.push(source);
    return PersistedNode.boot(source);
  };

  beforeEach(() => (directory = mkdtempSync(join(tmpdir(), 'config-guardian-snapshot-'))));
  afterEach(async () => {
    rmSync(directory, { recursive: true });
    for (const source of sources.splice(0)) await source.destroy();
    for (const database of databases.splice(0)) await database.drop();
  });

  const baseRows = {
    put: [
      ['projects', aProjectRow('project-1')],
      ['schemas', aSchemaRow('schema-1')],
    ] as const,
  };
  const aVersion = (version: number) => ({
    put: [['configs', aConfigRow('project-1', 'a', { version, content: text })]] as const,
    append: [['config_revisions', aRevisionRow('project-1', 'a', version, { content: text })]] as const,
  });

  /** The next leader sends pending deliveries, so a snapshot must include them even though the state hash does not. */
  const aWebhook = {
    put: [
      ['webhooks', aWebhookRow('project-1', 'hook')],
      ['webhook_senders', aSenderRow('hook')],
      ['webhook_deliveries', aDeliveryRow('hook', 1)],
    ] as const,
  };

  async function fetchHistory(source: PersistedNode, after: number, upTo: number): Promise<number> {
    const { tables } = aRowRegistry();
    let parts = 0;
    for (let cursor: string | null = null; ;) {
      const { lines, next } = await readHistory(source.dataSource, tables, { after, upTo }, cursor);
      appendFileSync(join(directory, 'history'), lines);
      parts++;
      if (next === null) return parts;
      cursor = next;
    }
  }

  async function transferSnapshot(source: PersistedNode, to: PersistedNode): Promise<number> {
    const position = await takeSnapshot(source.dataSource, aRowRegistry().tables, 65_536, directory);
    // The requested range starts at an entry that the receiver already has, because it can rely only on what is
    // durable.
    await fetchHistory(source, to.index - 1, position.index);
    return position.index;
  }

  it('reproduces the rows, history, window and hash in another database, whatever it contained before', async () => {
    const leader = await aNode();
    const follower = await aNode();
    for (const node of [leader, follower]) {
      node.change(baseRows, aVersion(1), { put: [['configs', aConfigRow('project-1', 'gone')]] });
    }
    leader.change({ remove: [['configs', 'project-1', 'gone']] }, aVersion(2), aVersion(3), aWebhook);
    for (const node of [leader, follower]) await node.flush();
    const index = await transferSnapshot(leader, follower);
    const later = leader.change(aVersion(4));
    await leader.flush();
    await follower.persister.stop();

    const { machine } = await installSnapshot(follower.dataSource, aRowRegistry(), directory, { index, membership });
    expect(machine.position.index).toBe(later - 1);
    machine.apply(leader.entries[later - 1]!);
    expect(machine.hash).toBe(leader.machine.hash);
    expect(stateRows(machine)).toEqual(stateRows(leader.machine));
    expect(stateRows(machine)).toMatchObject({
      webhook_senders: [expect.stringContaining('whsec_')],
      webhook_deliveries: { length: 1 },
    });

    const continued = await PersistedNode.boot(follower.dataSource, {}, leader.entries);
    await continued.flush();
    expect(await databaseRows(follower.dataSource)).toEqual(await databaseRows(leader.dataSource));
    expect(await databaseRows(follower.dataSource, 'history')).toEqual(
      await databaseRows(leader.dataSource, 'history'),
    );
    for (const node of [leader, continued]) await node.persister.stop();
  });

  it('closes its connection when the file cannot be written', async () => {
    const { dataSource, persister } = await aNode();
    const missingDirectory = join(directory, 'nowhere');
    await expect(takeSnapshot(dataSource, aRowRegistry().tables, 0, missingDirectory)).rejects.toThrow('ENOENT');
    await eventually('the connection is closed', async () => {
      const open = await dataSource.query<unknown[]>(
        `SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND application_name = 'config-guardian snapshot'`,
      );
      return open.length === 0;
    });
    await persister.stop();
  });

  it('sends the history in parts, with each row exactly once', async () => {
    const leader = await aNode();
    leader.change(baseRows);
    for (let first = 1; first <= 5_001; first += 500) {
      leader.change(...Array.from({ length: 500 }, (_, n) => aVersion(first + n)));
    }
    await leader.flush();
    expect(await fetchHistory(leader, 0, leader.index)).toBeGreaterThan(3);
    const lines = readFileSync(join(directory, 'history'), 'utf8').trimEnd().split('\n');
    expect(new Set(lines).size).toBe(lines.length);
    const { config_revisions: revisions = [], audit_records: records = [] } = await databaseRows(
      leader.dataSource,
      'history',
    );
    expect(lines).toHaveLength(revisions.length + records.length);
    await leader.persister.stop();
  });

  it('reads each history row once and in bounded parts, even if rows are large', async () => {
    const leader = await aNode();
    leader.change(baseRows);
    const large = JSON.stringify('x'.repeat(900_000));
    for (let version = 1; version <= 10; version++) {
      leader.change({
        put: [['configs', aConfigRow('project-1', 'a', { version, content: large })]],
        append: [['config_revisions', aRevisionRow('project-1', 'a', version, { content: large })]],
      });
      await leader.flush();
    }
    const resultSizes: number[] = [];
    const query = leader.dataSource.query.bind(leader.dataSource);
    const spy = jest.spyOn(leader.dataSource, 'query').mockImplementation(async (...args) => {
      const rows: unknown = await query(...args);
      resultSizes.push(JSON.stringify(rows).length);
      return rows;
    });
    expect(await fetchHistory(leader, 0, leader.index)).toBeGreaterThanOrEqual(3);
    spy.mockRestore();
    expect(Math.max(...resultSizes)).toBeLessThan(5 * 1024 ** 2);
    expect(resultSizes.reduce((sum, chars) => sum + chars, 0)).toBeLessThan(1.1 * 10 * large.length);
    await leader.persister.stop();
  });

  it('installs a snapshot from a newer build whose rows have an additional empty column', async () => {
    const leader = await aNode();
    const follower = await aNode();
    leader.change(baseRows, aVersion(1));
    follower.change(baseRows);
    for (const node of [leader, follower]) await node.flush();
    const index = await transferSnapshot(leader, follower);
    for (const node of [leader, follower]) await node.persister.stop();
    for (const name of ['current', 'history']) {
      const file = join(directory, name);
      const rows = readFileSync(file, 'utf8');
      const withExtraColumn = rows.replaceAll('"row":{', '"row":{"team":null,');
      expect(withExtraColumn).not.toBe(rows);
      writeFileSync(file, withExtraColumn);
    }
    const { machine } = await installSnapshot(follower.dataSource, aRowRegistry(), directory, { index, membership });
    expect(machine.hash).toBe(leader.machine.hash);
    expect(stateRows(machine)).toEqual(stateRows(leader.machine));
    expect(await databaseRows(follower.dataSource, 'history')).toEqual(
      await databaseRows(leader.dataSource, 'history'),
    );
  });

  it('rejects a snapshot whose rows do not match its hash, and changes nothing', async () => {
    const leader = await aNode();
    const follower = await aNode();
    leader.change(baseRows, aVersion(1));
    follower.change(baseRows);
    for (const node of [leader, follower]) await node.flush();
    const index = await transferSnapshot(leader, follower);
    await follower.persister.stop();
    const before = await databaseRows(follower.dataSource);
    const file = join(directory, 'current');
    writeFileSync(file, readFileSync(file, 'utf8').replace('project-1', 'project-2'));
    const install = installSnapshot(follower.dataSource, aRowRegistry(), directory, { index, membership });
    await expect(install).rejects.toBeInstanceOf(InvalidSnapshotError);
    expect(await databaseRows(follower.dataSource)).toEqual(before);
    await leader.persister.stop();
  });

  it('rejects a snapshot at a different index than the log expects', async () => {
    const leader = await aNode();
    leader.change(baseRows);
    await leader.flush();
    const index = await transferSnapshot(leader, leader);
    await leader.persister.stop();
    const install = installSnapshot(leader.dataSource, aRowRegistry(), directory, { index: index + 1, membership });
    await expect(install).rejects.toThrow(`the snapshot is at index ${index}, not ${index + 1}`);
  });
});
