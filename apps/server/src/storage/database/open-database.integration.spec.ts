import 'reflect-metadata';
import { type AddressInfo, createServer } from 'node:net';
import { Client } from 'pg';
import { eventually } from '../../../../../test/support/common/eventually';
import { freePort } from '../../../../../test/support/common/free-port';
import { createTestDatabase } from '../../../../../test/support/postgres/postgres';
import { createDataSource, type DatabaseOptions } from './data-source';
import { openDatabase } from './open-database';

describe('openDatabase', () => {
  const limits = { poolMax: 2, connectTimeoutMs: 10_000, statementTimeoutMs: 10_000 };
  const dataSourceOf = (url: string, options: Partial<DatabaseOptions> = {}) =>
    createDataSource({ url, ...limits, ...options }, []);

  it('times out with advice when nothing is listening, without revealing the password', async () => {
    const port = await freePort();
    const dataSource = dataSourceOf(`postgres://user:hush-hush@127.0.0.1:${port}/configs`);
    const opening = openDatabase(dataSource, { waitMs: 400 });
    const error = await opening.then(
      () => undefined,
      (reason: unknown) => reason as Error,
    );
    expect(error?.message).toMatch(
      new RegExp(
        `127.0.0.1:${port}/configs could not be reached within 0.4 s: connect ECONNREFUSED.*Start it or correct DATABASE_URL`,
      ),
    );
    expect(error?.message).not.toContain('hush-hush');
  });

  it('times out when the server accepts connections but does not respond', async () => {
    const silent = createServer((socket) => socket.on('error', () => undefined).resume());
    await new Promise<void>((resolve) => silent.listen(0, '127.0.0.1', resolve));
    const { port } = silent.address() as AddressInfo;
    const dataSource = dataSourceOf(`postgres://user@127.0.0.1:${port}/configs`, { connectTimeoutMs: 500 });
    const opening = openDatabase(dataSource, { waitMs: 100 });
    await expect(opening).rejects.toThrow(/could not be reached within 0.1 s: .*time/);
    await new Promise((resolve) => silent.close(resolve));
  });

  it('waits for a database that becomes available', async () => {
    const database = await createTestDatabase();
    const admin = new Client({ connectionString: database.url.replace(database.name, 'postgres') });
    await admin.connect();
    await admin.query(`ALTER DATABASE ${database.name} CONNECTION LIMIT 0`);
    await admin.query(`CREATE ROLE ${database.name} LOGIN`); // Connection limits do not apply to superusers.
    const dataSource = dataSourceOf(database.url.replace(/\/\/[^@]*@/, `//${database.name}@`));
    const opened = openDatabase(dataSource, {
      waitMs: 30_000,
      onRetry: () => void admin.query(`ALTER DATABASE ${database.name} CONNECTION LIMIT -1`),
    });
    await expect(opened).resolves.toBeUndefined();
    expect(dataSource.isInitialized).toBe(true);
    await dataSource.destroy();
    await database.drop();
    await admin.query(`DROP ROLE ${database.name}`);
    await admin.end();
  });

  it('retries when the connection drops right after connecting', async () => {
    const database = await createTestDatabase();
    const dataSource = dataSourceOf(database.url);
    jest.spyOn(dataSource, 'query').mockRejectedValueOnce(new Error('Connection terminated unexpectedly'));
    const reasons: string[] = [];
    await openDatabase(dataSource, { waitMs: 30_000, onRetry: (reason) => reasons.push(reason) });
    expect(reasons).toContain('Connection terminated unexpectedly');
    await dataSource.destroy();
    await database.drop();
  });

  it('fails immediately on a permanent error', async () => {
    const database = await createTestDatabase();
    const missing = dataSourceOf(database.url.replace(database.name, 'no_such_database'));
    await expect(openDatabase(missing, { waitMs: 600_000 })).rejects.toThrow(
      /rejected the connection: .*does not exist.*Correct DATABASE_URL/,
    );
    await database.drop();
  });

  it('rejects a database that is not UTF-8', async () => {
    const database = await createTestDatabase();
    const admin = new Client({ connectionString: database.url });
    await admin.connect();
    await admin.query(`CREATE DATABASE latin_${database.name} ENCODING 'SQL_ASCII' TEMPLATE template0`);
    const latin = dataSourceOf(database.url.replace(database.name, `latin_${database.name}`));
    await expect(openDatabase(latin, { waitMs: 30_000 })).rejects.toThrow(
      /encoding SQL_ASCII; it must be UTF8.*CREATE DATABASE/,
    );
    expect(latin.isInitialized).toBe(false);
    await admin.query(`DROP DATABASE latin_${database.name}`);
    await admin.end();
    await database.drop();
  });

  it('survives losing an idle connection, and opens a new one for the next query', async () => {
    const database = await createTestDatabase();
    const lost: Error[] = [];
    const dataSource = dataSourceOf(database.url, { onIdleConnectionLost: (error) => lost.push(error) });
    await openDatabase(dataSource, { waitMs: 30_000 });
    const admin = new Client({ connectionString: database.url });
    await admin.connect();
    await admin.query(
      `SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = current_database() AND application_name = 'config-guardian'`,
    );
    await eventually('the lost connection is reported', () => lost[0]);
    expect(lost).toHaveLength(1);
    await expect(dataSource.query('SELECT 1 AS one')).resolves.toEqual([{ one: 1 }]);
    await admin.end();
    await dataSource.destroy();
    await database.drop();
  });
});
