import 'reflect-metadata';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { DataSource } from 'typeorm';
import { eventually } from '../../support/common/eventually';
import { openedDataSource, PersistedNode } from '../../support/storage/persisted-node';
import { aConfigRow, aProjectRow, aRevisionRow, aSchemaRow } from '../../support/storage/rows';
import { databaseRows, stateRows } from '../../support/storage/state-rows';
import {
  type EmbeddedPostgres,
  startEmbeddedPostgres,
} from '../../../apps/server/src/storage/database/embedded-postgres/embedded-postgres';
import { runMigrations } from '../../../apps/server/src/storage/database/run-migrations';
import { isTransient } from '../../../apps/server/src/storage/database/transient-error';

/** Settings for a dedicated server with fsync that keeps asynchronous commits in memory for as long as possible. */
const settings = { wal_writer_delay: '10s', wal_writer_flush_after: '1GB' };

describe('Persister with a crashing server', () => {
  let directory: string;
  let server: EmbeddedPostgres;
  let dataSource: DataSource;

  beforeAll(async () => {
    directory = await mkdtemp(join(tmpdir(), 'config-guardian-crash-'));
    server = await startEmbeddedPostgres({
      dataDirectory: join(directory, 'postgres'),
      settings,
      log: () => undefined,
    });
    dataSource = await openedDataSource(server.connectionUrl);
    await runMigrations(dataSource);
  });

  afterAll(async () => {
    await dataSource.destroy();
    await server.stop();
    await rm(directory, { recursive: true, force: true });
  });

  beforeEach(async () => {
    const tables = dataSource.entityMetadatas.map(({ tableName }) => tableName);
    await dataSource.query(`TRUNCATE ${tables.join(', ')}`);
  });

  const basics = {
    put: [
      ['projects', aProjectRow('project-1')],
      ['schemas', aSchemaRow('schema-1')],
    ] as const,
  };
  const versionChange = (n: number) => ({
    put: [
      ['configs', aConfigRow('project-1', `key-${n % 13}`, { version: n, content: JSON.stringify({ n }) })],
    ] as const,
    append: [['config_revisions', aRevisionRow('project-1', `key-${n % 13}`, n)]] as const,
  });

  it("rewrites commits that a crash lost from the server's memory", async () => {
    const node = await PersistedNode.boot(dataSource, { syncIntervalMs: 3_600_000 });
    node.change(basics);
    let rewriteCount = 0;
    // The server may have flushed its WAL just before the crash, so that nothing was lost. In that case, try another
    // round.
    for (let round = 1; round <= 5 && rewriteCount === 0; round++) {
      for (let n = 0; n < 50; n++) {
        node.change(versionChange(100 * round + n));
        await node.flush();
      }
      await crash(await processOf('config-guardian persister'));
      node.change(versionChange(100 * round + 99));
      await node.flush();
      rewriteCount = node.warnings.filter((warning) => warning.includes('writing them again')).length;
    }
    expect(rewriteCount).toBeGreaterThan(0);
    await expectDatabaseMatches(node);
    await node.persister.stop();
  });

  it.each([
    ['a backend', 2, () => processOf('config-guardian persister')],
    // Its backends may briefly outlive it and keep writing while the new postmaster starts.
    ['the postmaster', 2, () => retryUntilAvailable(() => Promise.resolve(server.processId))],
  ])('neither loses nor repeats entries when %s is repeatedly killed under load', async (_who, kills, victim) => {
    const node = await PersistedNode.boot(dataSource, { maxPendingRows: 2_000 });
    node.change(basics);
    let written = 0;
    let running = true;
    const load = (async () => {
      while (running) {
        await node.persister.ready();
        node.change(versionChange(++written), versionChange(++written));
        await new Promise((resolve) => setImmediate(resolve));
      }
    })();
    try {
      for (let kill = 0; kill < kills; kill++) {
        await new Promise((resolve) => setTimeout(resolve, 100 + 37 * kill));
        await crash(await victim());
        const reached = node.persister.status().flushedIndex;
        await node.persister.waitForFlush(reached + 20, AbortSignal.timeout(120_000));
      }
    } finally {
      running = false;
      await load;
    }
    await node.flush();
    // The flush may have gone through a backend that outlived its postmaster, so wait for the next server.
    await appliedIndex();
    await expectDatabaseMatches(node);
    const revisions = (await databaseRows(dataSource, 'history'))['config_revisions'];
    expect(revisions).toHaveLength(written);
    await node.persister.stop();
    const restarted = await PersistedNode.boot(dataSource, {}, node.entries);
    expect(restarted.machine.hash).toBe(node.machine.hash);
    await restarted.persister.stop();
  });

  it('never reports an entry as durable that a crash can lose', async () => {
    const node = await PersistedNode.boot(dataSource, { syncIntervalMs: 10 });
    node.change(basics);
    for (let round = 0; round < 3; round++) {
      for (let n = 0; n < 40; n++) {
        node.change(versionChange(100 * round + n));
        await new Promise((resolve) => setTimeout(resolve, 1));
      }
      const durableIndex = node.persister.status().durableIndex;
      // Killing one backend makes the postmaster stop all others and recover, which discards shared memory.
      await crash(await processOf('config-guardian persister'));
      expect(await appliedIndex()).toBeGreaterThanOrEqual(durableIndex);
    }
    await node.flush();
    await expectDatabaseMatches(node);
    await node.persister.stop();
  });

  async function expectDatabaseMatches(node: PersistedNode): Promise<void> {
    expect(await databaseRows(dataSource)).toEqual(stateRows(node.machine));
    const audit = await dataSource.query<{ index: string }[]>('SELECT index FROM audit_records ORDER BY index');
    expect(audit.map(({ index }) => Number(index))).toEqual(node.entries.map(({ index }) => index));
  }

  async function processOf(applicationName: string): Promise<number | undefined> {
    return retryUntilAvailable(async () => {
      const [found] = await dataSource.query<{ pid: number }[]>(
        'SELECT pid FROM pg_stat_activity WHERE application_name = $1',
        [applicationName],
      );
      return found?.pid;
    });
  }

  const appliedIndex = (): Promise<number> =>
    retryUntilAvailable(async () => {
      const [meta] = await dataSource.query<{ applied_index: string }[]>('SELECT applied_index FROM raft_meta');
      return meta && Number(meta.applied_index);
    });
});

/** Kills the process like `kill -9` or the out-of-memory killer, so that nothing more is written. */
function crash(processId: number | undefined): Promise<void> {
  if (processId === undefined) throw new Error('there is no process to kill');
  process.kill(processId, 'SIGKILL');
  return new Promise((resolve) => setTimeout(resolve, 20));
}

const retryUntilAvailable = <T>(query: () => Promise<T | undefined>) =>
  eventually('the server is back', () =>
    query().catch((error: unknown) => {
      if (!isTransient(error)) throw error;
      return undefined;
    }),
  );
