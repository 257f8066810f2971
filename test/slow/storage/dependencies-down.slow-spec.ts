import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { ApiClient } from '../../support/http/api-client';
import { eventually } from '../../support/common/eventually';
import { freePort } from '../../support/common/free-port';
import { type NodeExit, NodeProcess } from '../../support/node/node-process';
import { createNodeDatabase, type TestDatabase } from '../../support/postgres/postgres';
import { temporaryDirectory } from '../../support/postgres/postgres-directory';
import { TcpProxy } from '../../support/http/tcp-proxy';
import { adminPassword } from '../../support/node/remote-world';

const fastClock = join(__dirname, '..', '..', 'support', 'preloads', 'fast-clock.cjs');

describe('a node whose external services accept connections and never respond', () => {
  const directory = temporaryDirectory();
  const nodes: NodeProcess[] = [];
  const sockets = new Set<Socket>();
  const blackHole = createServer((socket) => sockets.add(socket.on('error', () => undefined)));
  let port: number;
  let database: TestDatabase;
  let proxy: TcpProxy;

  beforeAll(async () => {
    port = await freePort();
    await once(blackHole.listen(port, '127.0.0.1'), 'listening');
    database = await createNodeDatabase();
    proxy = await TcpProxy.inFrontOf(database.url);
  });

  afterAll(async () => {
    await Promise.all(nodes.map((node) => node.kill()));
    await proxy.close();
    await database.drop();
    blackHole.close();
    for (const socket of sockets) socket.destroy();
    directory.remove();
  });

  async function createNode(name: string, databaseUrl: string, variables = {}): Promise<NodeProcess> {
    const url = `http://127.0.0.1:${port}`;
    const node = await NodeProcess.on(join(directory.path, name), {
      ADMIN_PASSWORD: adminPassword,
      LOG_LEVEL: 'info',
      DATABASE_URL: databaseUrl,
      REQUEST_TIMEOUT: '5s',
      REDIS_URL: `redis://127.0.0.1:${port}/0`,
      REDIS_MIRROR: 'true',
      RATE_LIMIT_READ: '1000',
      RATE_LIMIT_ADMIN: '1000',
      OTEL_EXPORTER_OTLP_ENDPOINT: url,
      OTEL_METRICS_EXPORTER: 'otlp',
      OTEL_METRIC_EXPORT_INTERVAL: '200',
      OTEL_BSP_SCHEDULE_DELAY: '200',
      SECURITY_NOTICES_URL: `${url}/notices`,
      ...variables,
    });
    nodes.push(node);
    return node;
  }

  function expectCleanShutdown({ code, signal }: NodeExit, { output }: NodeProcess): void {
    expect({ code, signal, output }).toEqual({ code: 0, signal: null, output });
    expect(output).toMatch(/shutdown completed in \d+ ms/);
    const errors = output
      .split('\n')
      .filter((line) => /"level":(50|60)/.test(line) && !line.includes('request failed'));
    expect(errors).toEqual([]);
  }

  it('starts, serves everything, keeps serving reads when its database also fails, and stops cleanly', async () => {
    const node = await createNode('served', proxy.url);
    await node.start();
    const client = new ApiClient(node.url);
    await client.logIn();
    const project = await client.call<{ id: string; apiKey: string }>('POST', '/v1/projects', { name: 'alone' });
    const schema = await client.call<{ id: string }>('POST', '/v1/schemas', { name: 'any', content: {} });
    const configs = `/v1/projects/${project.id}/configs`;
    await client.call('POST', configs, { key: 'app', schemaId: schema.id, content: 1 });
    const user = { email: 'ada@example.com', password: 'nine purple lanterns' };
    const { id } = await client.call<{ id: string }>('POST', '/v1/users', user);
    // This triggers a security notice, which cannot be delivered.
    await client.call('PATCH', `/v1/users/${id}`, { email: 'ada@example.org' });
    const ready = await eventually('the node is ready', async () => {
      const { status, body } = await client.send('GET', '/ready');
      return status === 200 ? body : undefined;
    });
    expect(ready).toMatchObject({ status: 'ok', checks: { redis: { status: 'unavailable' } } });

    proxy.pause();
    const unready = await eventually('the database outage is detected', async () => {
      const { status, body } = await client.send('GET', '/ready');
      return status === 503 ? body : undefined;
    });
    expect(unready).toMatchObject({ checks: { database: { status: 'unavailable' }, raft: { status: 'ok' } } });
    for (const path of [`/v1/read/${project.apiKey}/app`, `${configs}/app`]) {
      const { status, body } = await client.send('GET', path);
      expect([path, status, body]).toEqual([path, 200, expect.objectContaining({ content: 1 })]);
    }
    // A write is acknowledged because it is durable in the log. A request that needs the database times out.
    const written = await client.send('PUT', `${configs}/app`, { content: 2, expectedVersion: 1 });
    expect(written.status).toBe(200);
    const history = await client.send('GET', `${configs}/app/revisions`);
    expect([history.status, history.headers.has('retry-after')]).toEqual([503, true]);
    expectCleanShutdown(await node.stop(), node);

    proxy.resume();
    await node.start();
    expect(await client.call('GET', `${configs}/app`)).toMatchObject({ content: 2, version: 2 });
    expectCleanShutdown(await node.stop(), node);
  });

  const closedDatabaseUrl = async (): Promise<string> => `postgresql://nobody@127.0.0.1:${await freePort()}/nothing`;

  it('waits for an unavailable database at startup, logs that, and stops cleanly', async () => {
    const node = await createNode('waits', await closedDatabaseUrl());
    node.launch();
    await eventually(
      'the node responds',
      async () => (await fetch(`${node.url}/health`).catch(() => undefined))?.ok === true,
    );
    expect((await fetch(`${node.url}/ready`)).status).toBe(503);
    expect((await fetch(`${node.url}/metrics`)).status).toBe(200);
    const read = await fetch(`${node.url}/v1/read/app`, { headers: { 'x-api-key': `cfg_${'a'.repeat(43)}` } });
    expect([read.status, await read.json()]).toEqual([503, expect.objectContaining({ code: 'not-ready' })]);
    await eventually('the wait is logged', () => node.output.includes('waiting for the database'));
    expectCleanShutdown(await node.stop(), node);
  });

  it('gives up on the database after a minute, with one line that says what to do', async () => {
    const node = await createNode('gives-up', await closedDatabaseUrl(), { NODE_OPTIONS: `--require=${fastClock}` });
    node.launch();
    expect(await node.ended()).toEqual({ code: 1, signal: null });
    expect(node.errors).toMatch(
      /^The node could not start: PostgreSQL at 127\.0\.0\.1:\d+\/nothing could not be reached within 60 s: .*Start it or correct DATABASE_URL.*\n$/,
    );
  });
});
