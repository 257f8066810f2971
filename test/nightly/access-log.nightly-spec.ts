import { join } from 'node:path';
import { ApiClient } from '../support/http/api-client';
import { eventually } from '../support/common/eventually';
import { NodeProcess } from '../support/node/node-process';
import { temporaryDirectory } from '../support/postgres/postgres-directory';
import { sendRaw } from '../support/http/raw-http';
import { adminPassword } from '../support/node/remote-world';

interface LogLine {
  readonly level: number;
  readonly reqId?: string;
  readonly actorId?: string;
  readonly projectId?: string;
  readonly trace_id?: string;
  readonly sampledOneOf?: number;
  readonly req?: { readonly method: string; readonly path: string };
  readonly res?: { readonly status: number };
  readonly msg?: string;
}

const reads = 50;

describe.each([0, 1])('the log of a node with %d read workers', (workers) => {
  const directory = temporaryDirectory();
  let node: NodeProcess;
  let client: ApiClient;
  let project: { readonly id: string; readonly apiKey: string };
  let configs: string;

  beforeAll(async () => {
    const variables = { ADMIN_PASSWORD: adminPassword, LOG_LEVEL: 'info', READ_WORKERS: String(workers) };
    node = await NodeProcess.onTestServer(join(directory.path, 'data'), variables);
    await node.start();
    client = new ApiClient(node.url);
    await client.logIn();
    project = await client.call('POST', '/v1/projects', { name: 'logged' });
    configs = `/v1/projects/${project.id}/configs`;
    const schema = await client.call<{ id: string }>('POST', '/v1/schemas', { name: 'any', content: {} });
    await client.call('POST', configs, { key: 'app', schemaId: schema.id, content: 1 });
  });

  afterAll(async () => {
    await node.stop();
    directory.remove();
  });

  const lines = (): readonly LogLine[] =>
    node.output.split('\n').flatMap((text) => (text.startsWith('{') ? [JSON.parse(text) as LogLine] : []));
  const lineOf = (requestId: string): Promise<LogLine> =>
    eventually(`the log line for ${requestId}`, () => lines().find(({ reqId }) => reqId === requestId));
  const read = (key: string, requestId: string) =>
    fetch(`${node.url}/v1/read/${project.apiKey}/${key}`, { headers: { 'x-request-id': requestId } });

  it('samples one in a thousand successful reads, with the sampling rate and project', async () => {
    for (let n = 0; n < reads; n += 1) expect((await read('app', `well-${n}`)).status).toBe(200);
    const logged = await eventually('a sampled line', () => {
      const sampled = lines().filter(({ reqId }) => reqId?.startsWith('well-'));
      return sampled.length > 0 ? sampled : undefined;
    });
    // The node samples forwarded requests separately from its workers.
    expect(logged.length).toBeLessThanOrEqual(1 + workers);
    const req = { method: 'GET', path: '/v1/read/***/app' };
    for (const line of logged)
      expect(line).toMatchObject({ sampledOneOf: 1000, projectId: project.id, level: 30, req });
  });

  it.each(['00', '01'])("includes the caller's trace ID with flags %s, even with tracing disabled", async (flags) => {
    const [traceId, requestId] = [`0af7651916cd43dd8448eb211c8031${flags}`, `traced-${flags}`];
    const headers = { traceparent: `00-${traceId}-b7ad6b7169203331-${flags}`, 'x-request-id': requestId };
    expect((await fetch(`${node.url}/v1/projects`, { headers })).status).toBe(401);
    expect(await lineOf(requestId)).toMatchObject({ trace_id: traceId });
  });

  it('includes every failed read, with the project if the API key is valid', async () => {
    for (let n = 0; n < 20; n += 1) expect((await read('none', `missing-${n}`)).status).toBe(404);
    const unauthorized = await fetch(`${node.url}/v1/read/app`, {
      headers: { 'x-api-key': `cfg_${'a'.repeat(43)}`, 'x-request-id': 'stranger' },
    });
    expect(unauthorized.status).toBe(401);
    for (let n = 0; n < 20; n += 1) {
      const line = await lineOf(`missing-${n}`);
      expect(line).toMatchObject({ projectId: project.id, res: { status: 404 } });
      expect(line.sampledOneOf).toBeUndefined();
    }
    expect(await lineOf('stranger')).toEqual(expect.not.objectContaining({ projectId: expect.anything() }));
  });

  it('includes the actor and project of every write', async () => {
    const { id: actorId } = await client.call<{ id: string }>('GET', '/v1/auth/me');
    const headers = { 'x-request-id': 'change' };
    await client.send('PUT', `${configs}/app`, { content: 2, expectedVersion: 1 }, headers);
    expect(await lineOf('change')).toMatchObject({ actorId, projectId: project.id, req: { method: 'PUT' } });
  });

  it('never contains an API key, and neither do the metrics', async () => {
    const { apiKey } = project;
    expect((await sendRaw(node.url, `GET /v1/read/${apiKey} HTTP/9.9\r\n\r\n`)).status).toBe(400);
    expect((await fetch(`${node.url}/v1/watch/${apiKey}x`)).status).toBe(401);
    await read('none', 'last');
    await lineOf('last');
    expect(node.output).not.toContain(apiKey);
    const metrics = await eventually('the reads are counted', async () => {
      const text = await (await fetch(`${node.url}/metrics`)).text();
      return text.includes('route="/v1/read/:apiKey/:key",status="200"') ? text : undefined;
    });
    expect(metrics).not.toContain(apiKey);
  });

  it('includes the request ID and actor in other lines about the request', async () => {
    const { id: actorId } = await client.call<{ id: string }>('GET', '/v1/auth/me');
    const headers = { authorization: client.authorization, 'x-request-id': 'backup' };
    await (await fetch(`${node.url}/v1/cluster/backup`, { headers })).arrayBuffer();
    const line = await eventually('the backup is logged', () => lines().find(({ msg }) => msg === 'backup completed'));
    expect(line).toMatchObject({ reqId: 'backup', actorId });
  });
});
