import 'reflect-metadata';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import {
  type EmbeddedPostgres,
  startEmbeddedPostgres,
} from '../../apps/server/src/storage/database/embedded-postgres/embedded-postgres';
import { ApiClient, type ApiResponse } from '../support/http/api-client';
import { ConfigWriter } from '../support/content/config-writer';
import { eventually } from '../support/common/eventually';
import { FrozenPostgres } from '../support/postgres/frozen-postgres';
import { Replay } from '../support/storage/log-copy';
import { NodeProcess } from '../support/node/node-process';
import { openedDataSource } from '../support/storage/persisted-node';
import { temporaryDirectory } from '../support/postgres/postgres-directory';
import { databaseRows, stateRows } from '../support/storage/state-rows';
import { adminPassword } from '../support/node/remote-world';

interface Outage {
  readonly name: string;
  /** Starts the outage, and returns a function that ends it. */
  readonly begin: (postgres: EmbeddedPostgres, start: () => Promise<EmbeddedPostgres>) => Promise<Recovery>;
}
type Recovery = () => Promise<EmbeddedPostgres>;

const outages: readonly Outage[] = [
  {
    name: 'stopped',
    begin: async (postgres, start) => {
      await postgres.stop();
      return start;
    },
  },
  {
    // Connections stay open but silent, so only timeouts detect it.
    name: 'frozen',
    begin: (postgres) => {
      const { host } = postgres.connectionOptions;
      const frozen = FrozenPostgres.freeze(join(dirname(host), 'cluster'), postgres.processId ?? 0);
      return Promise.resolve(() => {
        frozen.thaw();
        return Promise.resolve(postgres);
      });
    },
  },
];

/** Writes to reject before the database returns, to check that rejected writes leak no memory. */
const minRejections = 200;

/** The persister holds at most 128 MiB by its own estimate. The rest allows for uncollected garbage. */
const maxGrowthMiB = 600;

/** Returns a process's resident memory, or undefined if the system does not report it. */
function residentMiB(processId: number): number | undefined {
  try {
    const kilobytes = /VmRSS:\s+(\d+) kB/.exec(readFileSync(`/proc/${processId}/status`, 'utf8'))?.[1];
    return kilobytes === undefined ? undefined : Number(kilobytes) / 1024;
  } catch {
    return undefined;
  }
}

describe.each(outages)('a node whose PostgreSQL is $name under load', ({ name, begin }) => {
  const directory = temporaryDirectory();
  let dataDir: string;
  let postgres: EmbeddedPostgres;
  let node: NodeProcess;
  let client: ApiClient;
  let configs: string;
  let apiKey: string;
  let writers: readonly ConfigWriter[];
  let memoryTimer: NodeJS.Timeout | undefined;
  let isDone = false;

  const startPostgres = (): Promise<EmbeddedPostgres> =>
    startEmbeddedPostgres({ dataDirectory: join(directory.path, 'server'), log: () => undefined });

  beforeAll(async () => {
    dataDir = join(directory.path, 'data');
    postgres = await startPostgres();
    const variables = {
      ADMIN_PASSWORD: adminPassword,
      DATABASE_URL: postgres.connectionUrl,
      LOG_LEVEL: 'warn',
      // Queries to a frozen database wait this long. On a busy machine, even healthy requests may take seconds.
      REQUEST_TIMEOUT: '15s',
    };
    node = await NodeProcess.on(dataDir, variables);
    await node.start();
    client = new ApiClient(node.url);
    await client.logIn();
    const project = await client.call<{ id: string; apiKey: string }>('POST', '/v1/projects', { name: 'outage' });
    const schema = await client.call<{ id: string }>('POST', '/v1/schemas', { name: 'any', content: {} });
    apiKey = project.apiKey;
    configs = `/v1/projects/${project.id}/configs`;
    // Half of the writers send enough data to fill the persister's buffer within seconds.
    const options = (n: number) => ({
      expectsVersion: n % 4 < 2,
      ...(n % 2 === 0 && { padding: 'x'.repeat(200_000) }),
    });
    writers = Array.from({ length: 16 }, (_, n) => new ConfigWriter(client, configs, `writer-${n}`, options(n)));
    for (const writer of writers) await writer.create(schema.id);
  });

  afterAll(async () => {
    await Promise.all(writers.map((writer) => writer.abandon()));
    await node.stop();
    await postgres.stop();
    directory.remove();
  });

  const countResponses = (status: number | 'none'): number =>
    writers.reduce((sum, writer) => sum + (writer.statusCounts.get(status) ?? 0), 0);
  const acknowledged = (): number => writers.reduce((sum, writer) => sum + writer.acknowledged, 0);

  /** Reads the current state in a loop, alternating between the API key and an administrator. */
  async function readDuringOutage(): Promise<{ reads: number; slowestMs: number; wrong: string[] }> {
    const result = { reads: 0, slowestMs: 0, wrong: [] as string[] };
    for (let newest = 0; !isDone; await wait(20)) {
      const { acknowledged: atLeast, key } = writers[1] as ConfigWriter;
      for (const path of [`/v1/read/${apiKey}/${key}`, `${configs}/${key}`]) {
        const startedAt = performance.now();
        const { status, body }: ApiResponse = await client.send('GET', path);
        result.reads += 1;
        result.slowestMs = Math.max(result.slowestMs, performance.now() - startedAt);
        const version = Number(body['version']);
        if (status !== 200 || version < newest || version < atLeast + 1)
          result.wrong.push(`${path}: ${status}, ${version}`);
        newest = version;
      }
    }
    return result;
  }

  it('keeps serving reads, accepts writes or returns 503, bounds its memory, and persists everything afterwards', async () => {
    const before = residentMiB(node.pid);
    for (const writer of writers) writer.start();
    await wait(1_000);
    const ackedBefore = acknowledged();
    const recover = await begin(postgres, startPostgres);
    let peak = 0;
    memoryTimer = setInterval(() => (peak = Math.max(peak, residentMiB(node.pid) ?? 0)), 100);
    const reading = readDuringOutage();
    const outageStartedAt = performance.now();
    const history = await client.send('GET', `${configs}/writer-1/revisions`);
    expect({ status: history.status, retry: history.headers.has('retry-after') }).toEqual({ status: 503, retry: true });
    const unready = await eventually('the outage is detected', async () => {
      const { status, body } = await client.send('GET', '/ready');
      return status === 503 ? body : undefined;
    });
    expect(unready).toMatchObject({ checks: { database: { status: 'unavailable' } } });
    await eventually("the persister's buffer is full", () => countResponses(503) >= minRejections);
    await eventually('the outage is logged', () => node.output.includes('database has not accepted writes for'));
    isDone = true;
    const outageMs = performance.now() - outageStartedAt;
    const { reads, slowestMs, wrong } = await reading;
    const ackedDuring = acknowledged() - ackedBefore;
    postgres = await recover();
    const startedAt = performance.now();
    await node.untilReady();
    await Promise.all(writers.map((writer) => writer.pause()));
    await eventually('PostgreSQL has caught up', async () => {
      const state = await client.call<{ flushedIndex: number; appliedIndex: number }>('GET', '/v1/cluster');
      return state.flushedIndex >= state.appliedIndex;
    });
    // Verify one at a time: together they would request more than a busy node can send within REQUEST_TIMEOUT.
    const lost: string[] = [];
    for (const writer of writers) lost.push(...(await writer.verify()));
    console.log(
      `${Math.round(outageMs / 1000)} s with PostgreSQL ${name}: ${ackedDuring} writes acknowledged, ` +
        `${countResponses(503)} 503s, ${countResponses(504)} 504s; ${reads} reads, slowest ${Math.round(slowestMs)} ms; ` +
        `memory ${Math.round(before ?? 0)} MiB before, ${Math.round(peak)} MiB peak; caught up ` +
        `${Math.round(performance.now() - startedAt)} ms after recovery; ${acknowledged()} writes in total, ` +
        `${lost.length} lost`,
    );
    expect({ wrong, lost }).toEqual({ wrong: [], lost: [] });
    expect(ackedDuring).toBeGreaterThan(0);
    // No write had an unknown outcome.
    expect([countResponses(504), countResponses('none')]).toEqual([0, 0]);
    if (before !== undefined) expect(peak - before).toBeLessThan(maxGrowthMiB);
  });

  afterEach(() => {
    clearInterval(memoryTimer);
    isDone = true;
  });

  it('has exactly the rows in PostgreSQL that replaying its log produces', async () => {
    await node.stop();
    const replay = new Replay();
    await replay.catchUp(dataDir);
    const dataSource = await openedDataSource(postgres.connectionUrl);
    expect(await databaseRows(dataSource)).toEqual(stateRows(replay.machine));
    await dataSource.destroy();
  });
});
