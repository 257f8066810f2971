import 'reflect-metadata';
import * as fc from 'fast-check';
import type { DataSource } from 'typeorm';
import { cases } from '../../../../../../test/support/runner/cases';
import {
  aMigratedDatabase,
  openedDataSource,
  PersistedNode,
} from '../../../../../../test/support/storage/persisted-node';
import type { TestDatabase } from '../../../../../../test/support/postgres/postgres';
import { aProjectRow, aRevisionRow, aUserRow } from '../../../../../../test/support/storage/rows';
import { databaseRows, stateRows } from '../../../../../../test/support/storage/state-rows';
import { maxIndexedBytes } from '../state/table-definition';

/** Generates strings that the persister accepts, with many characters that are special in array and string literals. */
const storableText = (maxLength: number): fc.Arbitrary<string> =>
  fc
    .array(
      fc.oneof(
        fc.string({ unit: 'binary', maxLength: 8 }),
        fc.constantFrom(
          '"',
          '\\',
          '{',
          '}',
          ',',
          "'",
          'NULL',
          'null',
          '\\"',
          '\n',
          '\r',
          '\t',
          ' ',
          '$1',
          '\u2028',
          '\uffff',
          '\ufeff',
          '😀',
          'İ',
        ),
      ),
      { maxLength: 12 },
    )
    .map((parts) => parts.join('').replaceAll('\u0000', '').slice(0, maxLength))
    .filter((text) => !/\p{Surrogate}/u.test(text));

/** PostgreSQL compresses indexed strings, so only random data tests the real length limit. */
function incompressible(length: number): string {
  let seed = 1;
  const next = (): number => (seed = (seed * 48_271) % 2_147_483_647);
  return Array.from({ length }, () => String.fromCharCode(33 + (next() % 94))).join('');
}

describe('rows that the persister accepts', () => {
  let database: TestDatabase;
  let dataSource: DataSource;
  let node: PersistedNode;

  beforeAll(async () => {
    database = await aMigratedDatabase();
    dataSource = await openedDataSource(database.url);
    node = await PersistedNode.boot(dataSource);
  });

  afterAll(async () => {
    await node.persister.stop();
    await dataSource.destroy();
    await database.drop();
  });

  it('are stored exactly, for any string, number, timestamp or null', async () => {
    let rowCount = 0;
    const nullable = fc.option(storableText(60));
    const timestamp = fc
      .date({ min: new Date('0001-01-01'), max: new Date('9999-12-31'), noInvalidDate: true })
      .map((at) => at.toISOString());
    const rows = fc.tuple(
      storableText(60),
      nullable,
      storableText(300),
      timestamp,
      fc.boolean(),
      fc.integer({ min: -(2 ** 31) + 1, max: 2 ** 31 - 1 }),
    );
    await fc.assert(
      fc.property(fc.array(rows, { minLength: 1, maxLength: 20 }), async (batch) => {
        const changes = batch.map(([text, optional, long, at, flag, number]) => {
          const id = `${++rowCount} ${text}`;
          return {
            put: [
              ['users', aUserRow(id, { email: id, name: optional, passwordHash: long, isAdmin: flag, createdAt: at })],
            ] as const,
            append: [
              ['config_revisions', aRevisionRow(id, text, number, { content: optional, createdAt: at })],
            ] as const,
          };
        });
        node.change(...changes);
        await node.flush();
        expect(await databaseRows(dataSource)).toEqual(stateRows(node.machine));
      }),
      { numRuns: cases(10) },
    );
    const revisions = (await databaseRows(dataSource, 'history'))['config_revisions'];
    expect(revisions).toHaveLength(rowCount);
  });

  it('are stored with indexed strings of the maximum length, even if incompressible', async () => {
    const noise = incompressible(maxIndexedBytes);
    node.change({
      put: [
        ['projects', aProjectRow(noise, { name: noise })],
        ['users', aUserRow(noise.slice(1), { email: noise })],
      ],
      append: [['config_revisions', aRevisionRow(noise, noise, 1)]],
    });
    await node.flush();
    expect(await databaseRows(dataSource)).toEqual(stateRows(node.machine));
  });
});

describe('rows that PostgreSQL cannot store', () => {
  let database: TestDatabase;
  let dataSource: DataSource;

  beforeAll(async () => {
    database = await aMigratedDatabase();
    dataSource = await openedDataSource(database.url);
  });

  afterAll(async () => {
    await dataSource.destroy();
    await database.drop();
  });

  const noise = incompressible(9_000);

  it.each([
    ['NUL in a string', { name: 'a\u0000b' }, /users.name contains NUL/],
    ['a lone high surrogate', { name: 'a\ud800' }, /users.name contains a lone surrogate/],
    ['a lone low surrogate', { name: '\udc00a' }, /users.name contains a lone surrogate/],
    ['null in a required column', { passwordHash: null }, /users.password_hash is null/],
    ['a value of the wrong type', { isAdmin: 'yes' }, /users.is_admin is not a boolean/],
    [
      'a timestamp after the year 9999',
      { createdAt: '+010000-01-01T00:00:00.000Z' },
      /users.created_at is not an RFC 3339 timestamp/,
    ],
    ['a missing value', { passwordHash: undefined }, /users.password_hash is null/],
  ])('are rejected before being queued: %s', async (_what, overrides, message) => {
    await dataSource.query('TRUNCATE users, audit_records, command_outcomes, raft_meta CASCADE');
    const node = await PersistedNode.boot(dataSource);
    expect(() => node.change({ put: [['users', aUserRow('user-1', overrides)]] })).toThrow(message);
    expect(node.persister.status().pendingEntries).toBe(0);
    await node.persister.stop();
  });

  it('include a 9 kB indexed value, which fails the command for a current table and throws for a history table', async () => {
    await dataSource.query('TRUNCATE users, audit_records, command_outcomes, raft_meta CASCADE');
    const node = await PersistedNode.boot(dataSource);
    const rejected = node.change({ put: [['users', aUserRow('user-1', { email: noise })]] });
    expect(node.machine.window.find(`command-${rejected}`)?.outcome).toMatchObject({ code: 'validation-failed' });
    const append = () => node.change({ append: [['config_revisions', aRevisionRow('p', noise, 1)]] });
    expect(append).toThrow(/config_revisions.key is indexed and longer than 1024 bytes/);
    await node.persister.stop();
  });

  it('cannot be left to PostgreSQL, which rejects NUL and long keys and silently replaces a lone surrogate', async () => {
    const roundTrip = (value: string) =>
      dataSource.query<{ value: string }[]>('SELECT * FROM unnest($1::text[]) AS value', [[value]]);
    await expect(roundTrip('a\u0000')).rejects.toMatchObject({ code: '22021' });
    expect(await roundTrip('a\ud800')).toEqual([{ value: 'a\ufffd' }]);
    await dataSource.query('CREATE TEMPORARY TABLE names (name text PRIMARY KEY)');
    await expect(dataSource.query('INSERT INTO names VALUES ($1)', [noise])).rejects.toMatchObject({ code: '54000' });
  });
});
