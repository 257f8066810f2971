import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ApiClient } from '../support/api-client';
import { eventually } from '../support/eventually';
import { NodeProcess } from '../support/node-process';
import { openedDataSource } from '../support/persisted-node';
import type { TestDatabase } from '../support/postgres';
import { createNodeDatabase } from '../support/postgres';
import { temporaryDirectory } from '../support/postgres-directory';
import { startAndFail } from '../support/failed-start';
import { adminPassword } from '../support/remote-world';

/**
 * In each case the process prints one line that says what to do, and exits without changing anything. The tests run in
 * sequence and start the node only when needed, because each start takes seconds.
 */
describe('a node refuses to start', () => {
  const directory = temporaryDirectory();
  const path = (name: string): string => join(directory.path, name);
  let database: TestDatabase;
  let variables: Readonly<Record<string, string>>;
  let node: NodeProcess;

  beforeAll(async () => {
    database = await createNodeDatabase();
    variables = { DATABASE_URL: database.url, ADMIN_PASSWORD: adminPassword };
    node = await NodeProcess.on(path('data'), variables);
    await node.start();
  });

  afterAll(async () => {
    await node.stop();
    await database.drop();
    directory.remove();
  });

  async function startupError(dataDir: string, overrides: Readonly<Record<string, string>> = {}): Promise<string> {
    const { code, stderr } = await startAndFail(dataDir, { ...variables, ...overrides });
    expect({ code, stderr, lines: stderr.trimEnd().split('\n').length }).toEqual({ code: 1, stderr, lines: 1 });
    return stderr;
  }

  it('when it loses its database connection during startup', async () => {
    const other = await createNodeDatabase();
    const dataSource = await openedDataSource(other.url);
    const runner = dataSource.createQueryRunner();
    try {
      await runner.startTransaction();
      await runner.query('LOCK TABLE migrations');
      const error = startupError(path('disconnected'), { DATABASE_URL: other.url });
      await eventually('the waiting session is terminated', async () => {
        const sessions = await dataSource.query<unknown[]>(
          `SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = $1 AND wait_event_type = 'Lock'`,
          [other.name],
        );
        return sessions.length > 0;
      });
      expect(await error).toMatch(/PostgreSQL became unavailable during startup: .+, then restart this node/);
    } finally {
      await dataSource.destroy();
      await other.drop();
    }
  });

  it('on a data directory that another process uses', async () => {
    expect(await startupError(path('data'))).toMatch(/The node could not start: .*log.* in use/);
    const embedded = await NodeProcess.on(path('embedded'), { ADMIN_PASSWORD: adminPassword });
    await embedded.start();
    const { code, stderr } = await startAndFail(path('embedded'));
    expect(code).toBe(1);
    expect(stderr).toMatch(
      /^The node could not start: .*in use.*\n$|^The node could not start: .*another process.*\n$/i,
    );
    await embedded.untilReady();
    await embedded.stop();
  });

  it("on another node's database, whether or not that node is running", async () => {
    expect(await startupError(path('other'))).toMatch(
      /The database belongs to node node-1 .*Correct DATABASE_URL or DATA_DIR/,
    );
    await node.untilReady();
    await node.stop();
    expect(await startupError(path('third'))).toMatch(/The database belongs to node node-1/);
  });

  it('with a different NODE_ID than its log has', async () => {
    expect(await startupError(path('data'), { NODE_ID: 'node-2' })).toMatch(
      /belongs to node node-1, not to node-2.*Set NODE_ID=node-1/,
    );
  });

  it('on a database that is ahead of its log', async () => {
    cpSync(path('data/log'), path('old-log'), { recursive: true });
    await node.start();
    const client = new ApiClient(node.url);
    await client.logIn();
    for (const name of ['one', 'two', 'three']) await client.call('POST', '/v1/projects', { name });
    await eventually('the projects are persisted', async () => {
      const { flushedIndex, appliedIndex } = await client.call('GET', '/v1/cluster');
      return flushedIndex === appliedIndex;
    });
    await node.stop();
    cpSync(path('data/log'), path('new-log'), { recursive: true });
    const useLog = (log: string): void => {
      rmSync(path('data/log'), { recursive: true });
      cpSync(path(log), path('data/log'), { recursive: true });
    };
    useLog('old-log');
    expect(await startupError(path('data'))).toMatch(
      /The database is at index \d+, ahead of the log, which ends at \d+: .*Put the latest data directory back/,
    );
    useLog('new-log');
  });

  it('on rows that were changed with SQL, and starts again once they are restored', async () => {
    const dataSource = await openedDataSource(database.url);
    await dataSource.query(`UPDATE projects SET name = 'changed' WHERE name = 'one'`);
    expect(await startupError(path('data'))).toMatch(
      /The database's rows do not match the hash .*Restore this node from a backup/,
    );
    await dataSource.query(`UPDATE projects SET name = 'one' WHERE name = 'changed'`);
    await dataSource.destroy();
    await node.start();
    const client = new ApiClient(node.url);
    await client.logIn();
    const { items } = await client.call<{ items: object[] }>('GET', '/v1/projects');
    expect(items).toHaveLength(3);
  });
});
