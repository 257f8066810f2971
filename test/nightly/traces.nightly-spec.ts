import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { eventually } from '../support/common/eventually';
import { freePort } from '../support/common/free-port';
import { NodeProcess } from '../support/node/node-process';
import { OtlpReceiver, type ReceivedSpan } from '../support/node/otlp-receiver';
import { logIn, RemoteWorld, type TestProject } from '../support/node/remote-world';

const adminEmail = 'admin@example.com';
const adminPassword = 'a password that no span may hold';
const markedContent = 'a content that no span may hold';

const directory = mkdtempSync(join(tmpdir(), 'config-guardian-traces-'));
const started: NodeProcess[] = [];

async function startNode(name: string, variables: Readonly<Record<string, string>>): Promise<NodeProcess> {
  const defaults = { ADMIN_EMAIL: adminEmail, ADMIN_PASSWORD: adminPassword, OTEL_BSP_SCHEDULE_DELAY: '200' };
  const node = await NodeProcess.onTestServer(join(directory, name), { ...defaults, LOG_LEVEL: 'info', ...variables });
  started.push(node);
  await node.start();
  return node;
}

const newTrace = () => ({ trace: randomBytes(16).toString('hex'), parent: randomBytes(8).toString('hex') });

afterAll(async () => {
  await Promise.all(started.map((node) => node.stop()));
  rmSync(directory, { recursive: true, force: true });
});

function findSpan(spans: readonly ReceivedSpan[], name: string): ReceivedSpan {
  const found = spans.find((span) => span.name === name);
  if (!found) throw new Error(`there is no span ${name}`);
  return found;
}

describe("a single node's traces", () => {
  let receiver: OtlpReceiver;
  let node: NodeProcess;
  let world: RemoteWorld;
  let project: TestProject;

  beforeAll(async () => {
    receiver = await OtlpReceiver.start();
    node = await startNode('traced', {
      OTEL_EXPORTER_OTLP_ENDPOINT: receiver.url,
      OTEL_EXPORTER_OTLP_HEADERS: 'x-tenant=one%20tenant',
      OTEL_SERVICE_NAME: 'the-service',
      OTEL_RESOURCE_ATTRIBUTES: 'deployment.environment.name=test',
      SECURITY_NOTICES_URL: `${receiver.url}/notices`,
    });
    world = new RemoteWorld(node.url, await logIn(node.url, adminEmail, adminPassword));
    project = await world.aProject();
    await world.aConfig(project, await world.aSchema(), 'app', { port: 8080 });
  });
  afterAll(() => receiver.stop());

  it("follow a PUT from the request to the disk, state and database, under the caller's span", async () => {
    const { trace, parent } = newTrace();
    await world
      .asAdmin('put', `/v1/projects/${project.id}/configs/app`)
      .set('traceparent', `00-${trace}-${parent}-01`)
      .send({ content: { port: 8081, host: markedContent }, expectedVersion: 1 })
      .expect(200);
    const names = ['propose', 'sync', 'replicate', 'apply', 'persist'];
    const spans = await receiver.trace(trace, names);
    const request = findSpan(spans, 'PUT /v1/projects/:projectId/configs/:key');
    expect(request.parent).toBe(parent);
    expect(request.attributes).toMatchObject({
      'http.request.method': 'PUT',
      'http.route': '/v1/projects/:projectId/configs/:key',
      'http.response.status_code': 200,
    });
    const propose = findSpan(spans, 'propose');
    expect(propose.parent).toBe(request.id);
    expect(propose.attributes).toMatchObject({ 'config_guardian.command': 'config.update' });
    for (const name of ['sync', 'replicate', 'apply', 'persist']) expect(findSpan(spans, name).parent).toBe(propose.id);
    expect(spans.every(({ durationMs }) => durationMs >= 0)).toBe(true);
  });

  it('include the read barrier and history queries', async () => {
    const { trace, parent } = newTrace();
    await world
      .asAdmin('get', `/v1/projects/${project.id}/configs/app/revisions`)
      .set('traceparent', `00-${trace}-${parent}-01`)
      .expect(200);
    const route = 'GET /v1/projects/:projectId/configs/:key/revisions';
    const spans = await receiver.trace(trace, ['read barrier', route, 'postgresql SELECT config_revisions']);
    expect(findSpan(spans, 'read barrier').parent).toBe(findSpan(spans, route).id);
    expect(findSpan(spans, 'postgresql SELECT config_revisions').parent).toBe(findSpan(spans, route).id);
  });

  it('include outgoing calls, and propagate the trace context to them', async () => {
    const { trace, parent } = newTrace();
    const { body: user } = await world
      .asAdmin('post', '/v1/users')
      .send({ email: 'ada@example.com', password: 'nine purple lanterns' })
      .expect(201);
    await world
      .asAdmin('patch', `/v1/users/${user.id}`)
      .set('traceparent', `00-${trace}-${parent}-01`)
      .send({ email: 'ada@example.org' })
      .expect(200);
    const spans = await receiver.trace(trace, ['PATCH /v1/users/:userId', 'POST notice']);
    const call = findSpan(spans, 'POST notice');
    expect(call.parent).toBe(findSpan(spans, 'PATCH /v1/users/:userId').id);
    const traceparents = receiver.headers.map(({ traceparent }) => traceparent);
    expect(traceparents).toContain(`00-${trace}-${call.id}-01`);
  });

  it.each([
    ['/v1/read/:apiKey/:key', () => `/v1/read/${project.apiKey}/app`, () => ({})],
    ['/v1/read/:apiKeyOrKey', () => '/v1/read/app', () => ({ 'X-API-Key': project.apiKey })],
  ])('include a read through %s, with its barrier', async (route, path, headers) => {
    const { trace, parent } = newTrace();
    await world
      .http('get', path())
      .set({ ...headers(), traceparent: `00-${trace}-${parent}-01` })
      .expect(200);
    const spans = await receiver.trace(trace, [`GET ${route}`, 'read barrier']);
    expect(findSpan(spans, `GET ${route}`).parent).toBe(parent);
    expect(findSpan(spans, 'read barrier').parent).toBe(findSpan(spans, `GET ${route}`).id);
  });

  it('omit requests that the caller did not sample', async () => {
    const [unsampled, recorded] = [newTrace(), newTrace()];
    const read = (traceparent: string) =>
      world.http('get', `/v1/read/${project.apiKey}/app`).set({ traceparent }).expect(200);
    await read(`00-${unsampled.trace}-${unsampled.parent}-00`);
    await read(`00-${recorded.trace}-${recorded.parent}-01`);
    await receiver.trace(recorded.trace, ['read barrier']);
    await wait(500);
    expect(receiver.spans.filter(({ trace }) => trace === unsampled.trace)).toEqual([]);
  });

  it('start a new trace if traceparent is invalid', async () => {
    const before = receiver.spans.length;
    const bad = ['00-00000000000000000000000000000000-0000000000000000-01', 'nonsense'];
    for (const traceparent of bad) await world.http('get', '/v1/users').set({ traceparent }).expect(401);
    const rootSpans = () =>
      receiver.spans.slice(before).filter(({ name, parent }) => name === 'GET /v1/users' && !parent);
    await eventually('both spans arrive', () => rootSpans().length >= 2);
    expect(rootSpans()).toHaveLength(2);
  });

  it('carry the service and node names, and are sent with the configured headers', () => {
    expect(receiver.resources[0]).toMatchObject({
      'service.name': 'the-service',
      'service.instance.id': 'node-1',
      'deployment.environment.name': 'test',
    });
    expect(receiver.headers[0]).toMatchObject({ 'x-tenant': 'one tenant' });
  });

  it("are referenced by their request's log line", async () => {
    const { trace, parent } = newTrace();
    await world.asAdmin('get', '/v1/users').set('traceparent', `00-${trace}-${parent}-01`).expect(200);
    await receiver.trace(trace, ['GET /v1/users']);
    const line = await eventually('the line is logged', () =>
      node.output.split('\n').find((text) => text.includes(trace) && text.endsWith('}')),
    );
    const [span] = receiver.spans.filter((found) => found.trace === trace && found.name === 'GET /v1/users');
    expect(JSON.parse(line)).toMatchObject({ trace_id: trace, span_id: span?.id, msg: 'request completed' });
  });

  it('contain no key, token, password or content', () => {
    expect(receiver.text).not.toBe('');
    for (const secret of [
      project.apiKey,
      world.admin.accessToken,
      world.admin.refreshToken,
      adminPassword,
      markedContent,
    ])
      expect(receiver.text.includes(secret)).toBe(false);
  });

  it('are flushed when the node stops', async () => {
    const { trace, parent } = newTrace();
    const read = { traceparent: `00-${trace}-${parent}-01` };
    await world.http('get', `/v1/read/${project.apiKey}/app`).set(read).expect(200);
    expect((await node.stop()).code).toBe(0);
    expect(receiver.spans.filter((span) => span.trace === trace)).not.toEqual([]);
  });
});

describe('traces of a node with read workers', () => {
  it('include the reads that the caller sampled', async () => {
    const receiver = await OtlpReceiver.start();
    try {
      const node = await startNode('workers', { OTEL_EXPORTER_OTLP_ENDPOINT: receiver.url, READ_WORKERS: '1' });
      const world = new RemoteWorld(node.url, await logIn(node.url, adminEmail, adminPassword));
      const project = await world.aProject();
      await world.aConfig(project, await world.aSchema(), 'app', { port: 8080 });
      const read = async (traceparent: string): Promise<void> => {
        const headers = { 'X-API-Key': project.apiKey, traceparent };
        expect((await fetch(`${node.url}/v1/read/app`, { headers })).status).toBe(200);
      };
      const [unsampled, recorded] = [newTrace(), newTrace()];
      await read(`00-${unsampled.trace}-${unsampled.parent}-00`);
      await read(`00-${recorded.trace}-${recorded.parent}-01`);
      const spans = await receiver.trace(recorded.trace, ['GET /v1/read/:apiKeyOrKey', 'read barrier']);
      expect(findSpan(spans, 'GET /v1/read/:apiKeyOrKey').parent).toBe(recorded.parent);
      expect(receiver.spans.filter(({ trace }) => trace === unsampled.trace)).toEqual([]);
      await node.stop();
    } finally {
      await receiver.stop();
    }
  });
});

describe('a node whose trace receiver is unavailable', () => {
  it('keeps serving, logs one warning, opens the circuit, and stops in time', async () => {
    const port = await freePort();
    const node = await startNode('away', {
      OTEL_EXPORTER_OTLP_ENDPOINT: `http://127.0.0.1:${port}`,
      OTEL_BSP_EXPORT_TIMEOUT: '500',
      OTEL_EXPORTER_OTLP_TIMEOUT: '300',
    });
    await eventually('the circuit is open', async () => {
      expect((await fetch(`${node.url}/health`)).status).toBe(200);
      const text = await (await fetch(`${node.url}/metrics`)).text();
      return /^config_guardian_circuit_state\{to="otlp",use="traces"\} 2$/m.test(text);
    });
    // A node that does not stop in time exits with a non-zero code.
    const { code } = await node.stop();
    expect(node.output.match(/failed to export traces/g)).toHaveLength(1);
    expect(code).toBe(0);
  });
});
