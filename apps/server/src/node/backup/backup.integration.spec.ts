import { startIndexOf } from '@config-guardian/raft-node';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { gzipSync } from 'node:zlib';
import 'reflect-metadata';
import type { DataSource } from 'typeorm';
import { aMigratedDatabase, openedDataSource, PersistedNode } from '../../../../../test/support/storage/persisted-node';
import type { TestDatabase } from '../../../../../test/support/postgres/postgres';
import { aConfigRow, aProjectRow, aRevisionRow, aSchemaRow } from '../../../../../test/support/storage/rows';
import { aRowRegistry, databaseRows } from '../../../../../test/support/storage/state-rows';
import { installSnapshot } from '../../storage/consensus/snapshots/install-snapshot';
import { InvalidBackupError } from './backup-format';
import { unpackBackup } from './unpack-backup';
import { writeBackup } from './write-backup';

const owner = { clusterId: 'restored', nodeId: 'node-9', incarnation: 'new' };
const membership = '{"voters":["node-9#new"]}';
const content = JSON.stringify({ text: '\u2028 é 😀', list: [1, 2.5] });

describe('backup and restore', () => {
  const databases: TestDatabase[] = [];
  const sources: DataSource[] = [];
  let directory: string;
  let source: PersistedNode;
  let lines: string[];

  const { tables, encryptedColumns } = aRowRegistry();
  const openDataSource = async (): Promise<DataSource> => {
    const database = await aMigratedDatabase();
    databases.push(database);
    const dataSource = await openedDataSource(database.url);
    sources.push(dataSource);
    return dataSource;
  };
  const unpack = (file: Buffer) =>
    unpackBackup(Readable.from([file]), { tables, encryptedColumns }, { directory, clusterId: owner.clusterId });
  const gzipLines = (list: readonly string[]): Buffer => gzipSync(list.join(''));

  beforeEach(async () => {
    directory = mkdtempSync(join(tmpdir(), 'config-guardian-backup-'));
    source = await PersistedNode.boot(await openDataSource());
    source.change({
      put: [
        ['projects', aProjectRow('project-1')],
        ['schemas', aSchemaRow('schema-1')],
      ],
    });
    for (let version = 1; version <= 3; version++) {
      source.change({
        put: [['configs', aConfigRow('project-1', 'a', { version, content })]],
        append: [['config_revisions', aRevisionRow('project-1', 'a', version, { content })]],
      });
    }
    await source.flush();
    const origin = { clusterId: 'cluster', nodeId: 'node-1', release: '1.0.0', takenAt: '2026-01-01T00:00:00.000Z' };
    lines = [];
    for await (const text of writeBackup(source.dataSource, tables, { ...origin, spool: directory })) {
      lines.push(...text.split(/(?<=\n)/));
    }
  });

  afterEach(async () => {
    await source.persister.stop();
    rmSync(directory, { recursive: true });
    for (const dataSource of sources.splice(0)) await dataSource.destroy();
    for (const database of databases.splice(0)) await database.drop();
  });

  it('restores at an index above the one that the target node has already applied', async () => {
    const appliedIndex = startIndexOf('another cluster', 10 ** 14);
    const options = { directory, clusterId: owner.clusterId, minIndex: appliedIndex };
    const { snapshot } = await unpackBackup(Readable.from([gzipLines(lines)]), { tables, encryptedColumns }, options);
    expect(snapshot.index).toBe(startIndexOf(owner.clusterId, appliedIndex));
    expect(snapshot.index).toBeGreaterThan(appliedIndex);
  });

  it('restores the same rows, history and state hash into another cluster, far above the old indexes', async () => {
    const { header, snapshot } = await unpack(gzipLines(lines));
    expect(header).toMatchObject({ clusterId: 'cluster', nodeId: 'node-1', index: source.index });
    expect(snapshot.index).toBe(startIndexOf(owner.clusterId, source.index));
    const target = await PersistedNode.boot(await openDataSource());
    target.change({ put: [['projects', aProjectRow('project-2')]] });
    await target.flush();
    await target.persister.stop();

    const { index } = snapshot;
    const { machine } = await installSnapshot(
      target.dataSource,
      aRowRegistry(),
      directory,
      { index, membership },
      { newOwner: owner },
    );
    expect(machine.hash).toBe(header.stateHash);
    expect(machine.hash).toBe(source.machine.hash);
    expect(await databaseRows(target.dataSource)).toEqual(await databaseRows(source.dataSource));
    const { command_outcomes: window, ...history } = await databaseRows(target.dataSource, 'history');
    expect(window).toEqual([]);
    expect(history).toEqual(
      Object.fromEntries(
        Object.entries(await databaseRows(source.dataSource, 'history')).filter(
          ([name]) => name !== 'command_outcomes',
        ),
      ),
    );
    const [meta] = await target.dataSource.query<object[]>('SELECT * FROM raft_meta');
    expect(meta).toMatchObject({
      cluster_id: 'restored',
      node_id: 'node-9',
      incarnation: 'new',
      applied_index: String(index),
      membership,
    });
  });

  it.each([
    ['an empty file', () => Buffer.alloc(0), 'damaged or incomplete'],
    ['a file that is not gzipped', () => Buffer.from('not a gzip'), 'damaged or incomplete'],
    ['another document', () => gzipSync('{"a":1}\n'), 'this is not a Config Guardian backup'],
    ['invalid JSON', () => gzipSync('abc\n'), 'a line that is not valid JSON'],
    [
      'a newer format',
      () => gzipSync('{"kind":"config-guardian-backup","format":2}\n'),
      'this release supports only format 1',
    ],
    ['a truncated file', () => gzipLines(lines).subarray(0, 200), 'damaged or incomplete'],
    ['a backup without a footer', () => gzipLines(lines.slice(0, -1)), 'the footer is missing'],
    ['data after the footer', () => gzipLines([...lines, lines[1] ?? '']), 'data after its footer'],
    ['a missing row', () => gzipLines(lines.filter((_, at) => at !== 1)), 'rows instead of'],
    [
      'a changed row',
      () => gzipLines(lines.map((line) => line.replace('project-1', 'project-2'))),
      'checksum does not match',
    ],
    [
      'a modified audit record',
      () => gzipLines(lines.map((line) => line.replace('Rows were changed', 'Nothing was changed'))),
      'was modified',
    ],
    [
      'an unknown table',
      () => gzipLines(lines.map((line) => line.replace('"schemas"', '"mysteries"'))),
      'unknown to this release',
    ],
  ])('rejects %s', async (_what, createFile, message) => {
    const unpacking = unpack(createFile());
    await expect(unpacking).rejects.toThrow(InvalidBackupError);
    await expect(unpacking).rejects.toThrow(message);
  });
});
