import { renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../../support/common/eventually';
import { NodeProcess } from '../../support/node/node-process';
import { openedDataSource } from '../../support/storage/persisted-node';
import { createNodeDatabase, type TestDatabase } from '../../support/postgres/postgres';
import { temporaryDirectory } from '../../support/postgres/postgres-directory';
import { startAndFail } from '../../support/node/failed-start';
import { adminPassword } from '../../support/node/remote-world';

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

  it("on another node's database", async () => {
    expect(await startupError(path('other'))).toMatch(
      /The database belongs to node node-1 .*Correct DATABASE_URL or DATA_DIR/,
    );
    await node.untilReady();
  });

  it('after it has exited because its log was moved, and starts again once the log is back', async () => {
    const log = path('data/log');
    const ended = node.ended();
    renameSync(log, path('elsewhere'));
    expect(await ended).toEqual({ code: 1, signal: null });
    expect(node.errors).toContain(`${log} was removed while the node was running`);
    expect(await startupError(path('data'))).toContain(
      'If DATA_DIR/log was missing, a new one has been created: replace it with the old one',
    );
    rmSync(log, { recursive: true });
    renameSync(path('elsewhere'), log);
    await node.start();
  });

  it('with a different NODE_ID than its log has', async () => {
    await node.stop();
    expect(await startupError(path('data'), { NODE_ID: 'node-2' })).toMatch(
      /belongs to node node-1, not to node-2.*Set NODE_ID=node-1/,
    );
  });
});
