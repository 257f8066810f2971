import { once } from 'node:events';
import { readdirSync, realpathSync, rmSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { ApiClient } from '../../support/http/api-client';
import { sampleUnlessNightly } from '../../support/runner/cases';
import { ConfigWriter } from '../../support/content/config-writer';
import { EmbeddedServer } from '../../support/postgres/embedded-server';
import { eventually } from '../../support/common/eventually';
import { FrozenPostgres } from '../../support/postgres/frozen-postgres';
import { type NodeExit, NodeProcess } from '../../support/node/node-process';
import { temporaryDirectory } from '../../support/postgres/postgres-directory';
import { readResponse } from '../../support/http/raw-http';
import { adminEmail, adminPassword } from '../../support/node/remote-world';

/** A node that exceeds its shutdown timeout exits with an error, so exit code 0 also shows that it stopped in time. */
describe('a node that receives SIGTERM', () => {
  const directory = temporaryDirectory();
  let dataDir: string;
  let node: NodeProcess;
  let client: ApiClient;
  let configs: string;
  let schemaId: string;
  let writers: readonly ConfigWriter[];

  beforeAll(async () => {
    dataDir = join(directory.path, 'data');
    node = await NodeProcess.on(dataDir, { ADMIN_PASSWORD: adminPassword, LOG_LEVEL: 'info' });
    await node.start();
    client = new ApiClient(node.url);
    await client.logIn();
    const project = await client.call<{ id: string }>('POST', '/v1/projects', { name: 'shutdown' });
    ({ id: schemaId } = await client.call<{ id: string }>('POST', '/v1/schemas', { name: 'any', content: {} }));
    configs = `/v1/projects/${project.id}/configs`;
    writers = Array.from(
      { length: 2 },
      (_, n) => new ConfigWriter(client, configs, `w${n}`, { expectsVersion: n === 0 }),
    );
    for (const writer of writers) await writer.create(schemaId);
  });

  afterAll(async () => {
    await Promise.all(writers.map((writer) => writer.abandon()));
    await node.stop();
    directory.remove();
  });

  /** Stops the node, and returns how it exited and what it logged meanwhile. */
  async function stopNode(): Promise<NodeExit & { readonly logged: string }> {
    const loggedBefore = node.output.length;
    const end = await node.stop();
    return { ...end, logged: node.output.slice(loggedBefore) };
  }

  function expectCleanShutdown({ code, logged }: NodeExit & { readonly logged: string }): void {
    expect({ code, logged }).toEqual({ code: 0, logged });
    expect(logged).toMatch(/received SIGTERM; shutting down/);
    expect(logged).toMatch(/shutdown completed in \d+ ms/);
  }

  async function lostWrites(): Promise<readonly string[]> {
    return (await Promise.all(writers.map((writer) => writer.verify()))).flat();
  }

  it('finishes in-flight requests, fails those that take too long, accepts no new connections, and keeps every acknowledged write', async () => {
    for (const writer of writers) writer.start();
    await eventually('every writer has written', () => writers.every(({ acknowledged }) => acknowledged > 5));
    const body = JSON.stringify({ key: 'slowly', schemaId, content: 1 });
    const halfSent = await openRequest(node.url, client, configs, body.length);
    halfSent.write(body.slice(0, 10));
    const neverSent = await openRequest(node.url, client, configs, 100);
    const login = JSON.stringify({ email: adminEmail, password: adminPassword });
    const logins = await Promise.all(
      Array.from({ length: 3 }, () => openRequest(node.url, client, '/v1/auth/login', login.length)),
    );
    const [response, rejection] = [readResponse(halfSent), readResponse(neverSent)];
    const loggedIn = logins.map((socket) => readResponse(socket));
    for (const socket of logins) socket.write(login);
    const ending = stopNode();
    await eventually('shutdown has begun', () => node.output.includes('; shutting down'));
    halfSent.write(body.slice(10));
    await eventually('new connections are refused', () =>
      fetch(`${node.url}/health`).then(
        () => undefined,
        () => true,
      ),
    );
    expect(await response).toMatchObject({ status: 201, head: expect.stringMatching(/^Connection: close$/im) });
    // A machine that is too busy to check a password in time returns 503.
    for (const { status } of await Promise.all(loggedIn)) expect([200, 503]).toContain(status);
    const { status, head, body: problem } = await rejection;
    expect({ status, ...(JSON.parse(problem) as object) }).toMatchObject({
      status: 503,
      code: 'not-ready',
      detail: 'The node is shutting down.',
    });
    expect(head).toMatch(/^Retry-After: 1$/im);
    const end = await ending;
    expectCleanShutdown(end);
    // The request whose body was never sent, plus any unfinished logins and writes.
    expect(end.logged).toMatch(/[1-6] requests did not finish within \d+ ms/);
    await node.start();
    await Promise.all(writers.map((writer) => writer.pause()));
    expect(await lostWrites()).toEqual([]);
  });

  it('stops with a frozen database, logs what is left to recovery, and recovers it', async () => {
    for (const writer of writers) writer.start();
    const cluster = join(realpathSync(dataDir), 'postgres', 'cluster');
    const server = new EmbeddedServer(dataDir);
    const frozen = FrozenPostgres.freeze(cluster, server.processId);
    const acknowledged = (): number => writers.reduce((sum, writer) => sum + writer.acknowledged, 0);
    const before = acknowledged();
    const history = client.send('GET', `${configs}/w0/revisions`);
    await eventually('writes are acknowledged without the database', () => acknowledged() > before + 10);
    const end = await stopNode();
    frozen.thaw();
    expectCleanShutdown(end);
    expect((await history).status).toBe(503);
    expect(end.logged).toMatch(/stopped with the database durable up to index \d+ of \d+; the rest is in the log/);
    expect(end.logged).toMatch(/embedded PostgreSQL did not stop within \d+ ms/);
    await node.start();
    await Promise.all(writers.map((writer) => writer.pause()));
    expect(await lostWrites()).toEqual([]);
  });

  it('stops at any stage of its first start, resumes from there, and stops cleanly with idle connections open', async () => {
    const fresh = join(directory.path, 'fresh');
    const starting = await NodeProcess.on(fresh, { ADMIN_PASSWORD: adminPassword, LOG_LEVEL: 'info' });
    const stageMarkers = [
      /^jwt-secret$/,
      /^postgres.(initialising-|cluster$)/,
      /^postgres.cluster.postmaster.pid$/,
      /^log.lock$/,
    ];
    for (const stageMarker of sampleUnlessNightly(stageMarkers, (_marker, index) => index === 1)) {
      const findMarker = () => namesIn(fresh).find((name) => stageMarker.test(name));
      // On a busy machine, the previous stop may have come so late that this file already exists.
      if (findMarker() !== undefined) rmSync(fresh, { recursive: true });
      const before = starting.output.length;
      starting.launch();
      await eventually(`${stageMarker} exists`, findMarker);
      const { code } = await starting.stop();
      const output = starting.output.slice(before);
      expect({ stageMarker, code, output }).toEqual({ stageMarker, code: 0, output });
      expect(output).not.toContain('could not start');
    }
    await starting.start();
    const before = starting.output.length;
    const { port, hostname } = new URL(starting.url);
    const idle = connect(Number(port), hostname);
    idle.on('error', () => undefined);
    await fetch(`${starting.url}/health`);
    const end = await starting.stop();
    const logged = starting.output.slice(before);
    expectCleanShutdown({ ...end, logged });
    expect(logged).not.toMatch(/"level":(40|50|60)/);
    idle.destroy();
  });
});

/** Lists a directory recursively, tolerating concurrent changes by another process. */
function namesIn(directory: string): readonly string[] {
  try {
    return readdirSync(directory, { recursive: true }) as string[];
  } catch {
    return [];
  }
}

/** Opens a request without sending its body. Resolves once the node has received the headers. */
async function openRequest(url: string, { authorization }: ApiClient, path: string, length: number): Promise<Socket> {
  const { hostname, port } = new URL(url);
  const socket = connect(Number(port), hostname);
  const head = [
    `POST ${path} HTTP/1.1`,
    'Host: node',
    `Authorization: ${authorization}`,
    'Content-Type: application/json',
    `Content-Length: ${length}`,
    'Expect: 100-continue',
  ];
  socket.write([...head, '', ''].join('\r\n'));
  const [response] = (await once(socket, 'data')) as [Buffer];
  expect(response.toString()).toBe('HTTP/1.1 100 Continue\r\n\r\n');
  return socket;
}
