import 'reflect-metadata';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { startEmbeddedPostgres } from '../../../apps/server/src/storage/database/embedded-postgres/embedded-postgres';
import { Pick } from '../../properties/pick';
import { ApiClient } from '../../support/http/api-client';
import { ConfigWriter } from '../../support/content/config-writer';
import { EmbeddedServer } from '../../support/postgres/embedded-server';
import { eventually } from '../../support/common/eventually';
import { Replay } from '../../support/storage/log-copy';
import { NodeProcess } from '../../support/node/node-process';
import { openedDataSource } from '../../support/storage/persisted-node';
import { temporaryDirectory } from '../../support/postgres/postgres-directory';
import { databaseRows, stateRows } from '../../support/storage/state-rows';
import { adminPassword } from '../../support/node/remote-world';

/**
 * `DURABILITY_SEED` repeats a run's random choices (but not its timing), and `DURABILITY_ROUNDS` makes it longer. CI
 * always uses the same seed.
 */
const { DURABILITY_ROUNDS: roundsVariable, DURABILITY_SEED: seedVariable } = process.env;
const seed = Number(seedVariable ?? (roundsVariable === undefined ? 1 : Date.now() % 1_000_000));
const rounds = Number(roundsVariable ?? 4);
// A round takes seconds, or up to a minute on a busy machine.
jest.setTimeout(Math.max(15, rounds) * 60_000);

/** Each round kills one of these with SIGKILL. */
const victims = ['node and database', 'node', 'postmaster', 'backend'] as const;
type Victim = (typeof victims)[number];

describe('kill -9 at random moments under write load', () => {
  const pick = new Pick(seed);
  const directory = temporaryDirectory();
  const replay = new Replay();
  let dataDir: string;
  let node: NodeProcess;
  let server: EmbeddedServer;
  let client: ApiClient;
  let writers: readonly ConfigWriter[];

  beforeAll(async () => {
    dataDir = join(directory.path, 'data');
    node = await NodeProcess.on(dataDir, {
      ADMIN_PASSWORD: adminPassword,
      // A long run outlasts the default token lifetime.
      ACCESS_TOKEN_TTL: '1d',
      LOG_LEVEL: process.env.TEST_LOG_LEVEL ?? 'warn',
    });
    await node.start();
    server = new EmbeddedServer(dataDir);
    client = new ApiClient(node.url);
    await client.logIn();
    const project = await client.call('POST', '/v1/projects', { name: 'durable' });
    const schema = await client.call('POST', '/v1/schemas', { name: 'numbers', content: { type: 'object' } });
    const configs = `/v1/projects/${String(project['id'])}/configs`;
    writers = Array.from(
      { length: 4 },
      (_, n) => new ConfigWriter(client, configs, `writer-${n}`, { expectsVersion: n % 2 === 0 }),
    );
    for (const writer of writers) await writer.create(String(schema['id']));
  });

  afterAll(async () => {
    await Promise.all(writers.map((writer) => writer.abandon()));
    await node.stop();
    directory.remove();
  });

  const signal = (processId: number): void => void process.kill(processId, 'SIGKILL');

  async function killVictim(victim: Victim): Promise<void> {
    const postmaster = server.processId;
    const killed = victim === 'backend' ? pick.of(await server.backends()) : postmaster;
    if (victim === 'backend') signal(killed);
    else if (victim === 'postmaster') signal(postmaster);
    else if (victim === 'node') await node.kill();
    else {
      signal(postmaster);
      await node.kill();
    }
    if (victim.startsWith('node')) return node.start();
    await wait(pick.below(100));
    // A killed backend stays listed until its server has restarted.
    await eventually(
      'PostgreSQL has restarted',
      async () => !(await server.backends().catch(() => [killed])).includes(killed),
    );
    await node.untilReady();
  }

  /** Checks that the database matches a replay of the log from its first entry. */
  async function compareWithReplay(): Promise<void> {
    await replay.catchUp(dataDir);
    const [meta] = await server.query('SELECT applied_index, row_hash, audit_head_hash FROM raft_meta');
    const stored = Replay.formatHashes(meta?.['row_hash'], meta?.['audit_head_hash']);
    expect(stored).toBe(replay.hashAt(Number(meta?.['applied_index'])));
  }

  it('loses no acknowledged write, applies none twice, and recovers the same state unattended', async () => {
    const killed = new Map<Victim, number>();
    let slowest = 0;
    for (let round = 0; round < rounds; round += 1) {
      const victim = victims[round % victims.length] as Victim;
      for (const writer of writers) writer.start();
      await eventually('every writer has written', () =>
        writers.every(({ acknowledged }) => acknowledged > 2 * round + 2),
      );
      await wait(pick.below(300));
      const startedAt = performance.now();
      await killVictim(victim);
      slowest = Math.max(slowest, performance.now() - startedAt);
      killed.set(victim, (killed.get(victim) ?? 0) + 1);
      await Promise.all(writers.map((writer) => writer.pause()));
      const wrong = (await Promise.all(writers.map((writer) => writer.verify()))).flat();
      expect({ round, victim, seed, wrong }).toEqual({ round, victim, seed, wrong: [] });
      await compareWithReplay();
    }
    const verified = await client.call('GET', '/v1/audit/verify');
    expect(verified).toMatchObject({ valid: true, headHash: replay.machine.position.auditHead.hash });
    const acknowledged = writers.reduce((sum, writer) => sum + writer.acknowledged, 0);
    const unanswered = writers.reduce((sum, writer) => sum + (writer.statusCounts.get('none') ?? 0), 0);
    console.log(
      `seed ${seed}: ${rounds} rounds (${[...killed].map(([victim, count]) => `${count} ${victim}`).join(', ')}), ` +
        `${acknowledged} writes acknowledged, 0 lost, 0 duplicated, ${unanswered} requests retried after no ` +
        `response, slowest recovery ${Math.round(slowest)} ms, ${replay.entries} entries replayed`,
    );
    expect(acknowledged).toBeGreaterThan(rounds * 5);
    expect(unanswered).toBeGreaterThan(rounds / 4);
  });

  it('returns the original outcome, accepted or rejected, for a request retried after kill -9', async () => {
    const once = (key: string) => ({ 'idempotency-key': key });
    const create = () => client.send('POST', '/v1/projects', { name: 'only once' }, once('accepted'));
    const createDuplicate = () => client.send('POST', '/v1/projects', { name: 'durable' }, once('refused'));
    const originals = [await create(), await createDuplicate()];
    expect(originals.map(({ status }) => status)).toEqual([201, 409]);
    const durable = await client.call<{ items: { id: string; name: string }[] }>('GET', '/v1/projects?q=durable');
    await client.call('DELETE', `/v1/projects/${durable.items[0]?.id}?accept=deletes-followed-config`);
    signal(server.processId);
    await node.kill();
    await node.start();
    const retries = [await create(), await createDuplicate()];
    expect(retries.map(({ status }) => status)).toEqual([201, 409]);
    // The same response except for the API key, which is shown only once. The rejection is repeated even though the
    // name is now free.
    const { apiKey: _shownOnce, ...project } = originals[0]?.body ?? {};
    expect(retries[0]?.body).toEqual(project);
    expect(retries[1]?.body['code']).toBe('name-taken');
    const { items } = await client.call<{ items: object[] }>('GET', '/v1/projects?q=once');
    expect(items).toHaveLength(1);
    await compareWithReplay();
  });

  it('leaves exactly the rows in PostgreSQL that a full replay produces', async () => {
    await node.stop();
    const scratch = new Replay();
    await scratch.catchUp(dataDir);
    const postgres = await startEmbeddedPostgres({ dataDirectory: join(dataDir, 'postgres'), log: () => undefined });
    const dataSource = await openedDataSource(postgres.connectionUrl);
    const [meta] = await dataSource.query<{ applied_index: string }[]>('SELECT applied_index FROM raft_meta');
    expect(Number(meta?.applied_index)).toBe(scratch.machine.position.index);
    expect(await databaseRows(dataSource)).toEqual(stateRows(scratch.machine));
    await dataSource.destroy();
    await postgres.stop();
  });
});
