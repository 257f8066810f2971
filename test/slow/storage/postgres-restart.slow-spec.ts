import { Client } from 'pg';
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../../support/common/eventually';
import { queryOnce, temporaryDirectory } from '../../support/postgres/postgres-directory';
import {
  type EmbeddedPostgres,
  startEmbeddedPostgres,
} from '../../../apps/server/src/storage/database/embedded-postgres/embedded-postgres';
import { inspectProcess } from '../../../apps/server/src/storage/database/embedded-postgres/running-process';

const directory = temporaryDirectory();
const messages: string[] = [];
let database: EmbeddedPostgres;

beforeAll(async () => {
  database = await startEmbeddedPostgres({
    dataDirectory: join(directory.path, 'node'),
    log: (_level, message) => messages.push(message),
  });
});

afterAll(async () => {
  await database.stop();
  directory.remove();
});

function killPostmaster(): number {
  const processId = database.processId;
  if (processId === undefined) throw new Error('postgres is not running');
  process.kill(processId, 'SIGKILL');
  return processId;
}

/** Waits for the restart to be logged: a server that is killed before then counts as a failed start. */
async function waitForRestart(killed: number): Promise<void> {
  await eventually('postgres runs again', () => {
    const { processId } = database;
    const isLogged = messages.some((message) => message.includes(`restarted (process ${processId})`));
    return isLogged && processId !== killed;
  });
}

describe('the embedded PostgreSQL', () => {
  it('keeps other users out of the cluster and its socket', async () => {
    for (const closed of [join(directory.path, 'node', 'cluster'), database.connectionOptions.host])
      expect(statSync(closed).mode & 0o777).toBe(0o700);
    expect(await queryOnce(database.connectionUrl, 'SHOW listen_addresses')).toEqual([{ listen_addresses: '' }]);
  });
});

describe('a postmaster that is killed while the node is running', () => {
  it('is restarted at the same address with every acknowledged row, each time', async () => {
    await queryOnce(database.connectionUrl, 'CREATE TABLE written (number int)');
    const exits: unknown[] = [];
    const unsubscribe = database.onExit((exit) => exits.push(exit));
    for (let number = 1; number <= 2; number++) {
      await queryOnce(database.connectionUrl, `INSERT INTO written VALUES (${number})`);
      await waitForRestart(killPostmaster());
      const [counted] = await queryOnce(database.connectionUrl, 'SELECT count(*)::int AS rows FROM written');
      expect(counted).toEqual({ rows: number });
    }
    unsubscribe();
    expect(exits).toEqual([1, 2].map(() => ({ code: null, signal: 'SIGKILL' })));
    expect(messages.filter((message) => message.includes('restarting it'))).toHaveLength(2);
  });

  it('is restarted after SIGTERM even though a session is open', async () => {
    const open = new Client({ connectionString: database.connectionUrl });
    open.on('error', () => undefined);
    await open.connect();
    const { processId = 0 } = database;
    process.kill(processId, 'SIGTERM');
    await waitForRestart(processId);
    expect(await queryOnce(database.connectionUrl, 'SELECT 1 AS one')).toEqual([{ one: 1 }]);
    await open.end().catch(() => undefined);
  });

  it('is restarted even though one of its backends is still busy', async () => {
    const busy = new Client({ connectionString: database.connectionUrl });
    busy.on('error', () => undefined);
    await busy.connect();
    const [backend] = (await busy.query<{ id: number }>('SELECT pg_backend_pid() AS id')).rows;
    const longQuery = busy
      .query('SELECT count(*) FROM generate_series(1, 100000000000)')
      .catch((error: Error) => error);
    await eventually('the backend is busy', async () => {
      const rows = await queryOnce(
        database.connectionUrl,
        `SELECT 1 FROM pg_stat_activity WHERE pid = ${backend?.id} AND state = 'active'`,
      );
      return rows.length === 1;
    });
    await waitForRestart(killPostmaster());
    expect(await longQuery).toHaveProperty('message');
    expect(inspectProcess(backend?.id ?? 0)?.zombie ?? true).toBe(true);
  });

  it('stays down if the node stops it during the restart backoff', async () => {
    await database.stop();
    const options = { dataDirectory: join(directory.path, 'node'), log: () => undefined };
    const other = await startEmbeddedPostgres(options);
    const exited = new Promise((resolve) => other.onExit(resolve));
    process.kill(other.processId ?? 0, 'SIGKILL');
    await exited;
    await Promise.all([other.stop(), other.stop()]);
    expect(other.processId).toBeUndefined();
    await expect(queryOnce(other.connectionUrl, 'SELECT 1')).rejects.toThrow(/ENOENT|ECONNREFUSED/);
    await (await startEmbeddedPostgres(options)).stop(); // Also frees the killed server's shared memory.
  });
});
