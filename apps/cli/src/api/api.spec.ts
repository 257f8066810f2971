import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { Progress } from '../terminal/progress';
import { Api } from './api';

const receivedRequests: { readonly key: unknown; readonly body: string }[] = [];

async function handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
  receivedRequests.push({ key: request.headers['idempotency-key'], body: await text(request) });
  // The node accepts the write, but the response is lost.
  if (receivedRequests.length === 1) request.socket.destroy();
  else response.setHeader('X-Config-Index', 1).end('{"version":2}');
}

const server = createServer((request, response) => void handle(request, response));
beforeAll(() => new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve)));
afterAll(async () => {
  const closed = new Promise((resolve) => server.close(resolve));
  server.closeAllConnections();
  await closed;
});

it('retries a write whose response was lost with the same Idempotency-Key, and uses a new key for the next write', async () => {
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const access = { server: { url }, authorization: async () => 'Bearer test', renew: async () => false };
  const api = new Api(access, new Progress());
  expect(await api.change('PUT', '/v1/one', { content: 1 })).toEqual({ version: 2 });
  await api.change('PUT', '/v1/one', { content: 1 });
  const [lost, retried, next] = receivedRequests;
  expect(receivedRequests).toHaveLength(3);
  expect(lost).toEqual({ key: expect.stringMatching(/^[0-9a-f-]{36}$/), body: '{"content":1}' });
  expect(retried).toEqual(lost);
  expect(next?.key).not.toBe(lost?.key);
});

describe('when the node crashes after accepting a write', () => {
  const access = (url: string) => ({
    server: { url },
    authorization: async () => 'Bearer test',
    renew: async () => false,
  });

  /** Starts a node that accepts one write and then crashes. */
  async function startCrashingNode(): Promise<{ readonly url: string; readonly port: number }> {
    const node = createServer((request) => {
      request.socket.destroy();
      node.close();
    });
    await new Promise<void>((resolve) => void node.listen(0, '127.0.0.1', resolve));
    const { port } = node.address() as AddressInfo;
    return { url: `http://127.0.0.1:${port}`, port };
  }

  it('retries until the node has restarted', async () => {
    const { url, port } = await startCrashingNode();
    const changed = new Api(access(url), new Progress()).change('PUT', '/v1/one', { content: 1 });
    // Longer than the first backoff delays, so that some connection attempts are refused.
    await new Promise((resolve) => setTimeout(resolve, 1_000));
    let requestCount = 0;
    const restarted = createServer((_request, response) => {
      const isStarting = ++requestCount <= 3;
      response.statusCode = isStarting ? 503 : 200;
      response
        .setHeader('X-Config-Index', 1)
        .end(
          isStarting
            ? '{"type":"/problems/not-ready","code":"not-ready","title":"The node is starting."}'
            : '{"version":2}',
        );
    });
    await new Promise<void>((resolve) => void restarted.listen(port, '127.0.0.1', resolve));
    expect(await changed).toEqual({ version: 2 });
    restarted.closeAllConnections();
    await new Promise((resolve) => restarted.close(resolve));
  });

  it('reports that the change may have been applied if the node does not come back', async () => {
    const { url } = await startCrashingNode();
    const changed = new Api(access(url), new Progress(), 0).change('PUT', '/v1/one', { content: 1 });
    await expect(changed).rejects.toThrow(/ECONNREFUSED.* The change may have been applied/);
  });
});

it('gives up sooner when each error response is slow', async () => {
  let requestCount = 0;
  const slow = createServer((_request, response) => {
    requestCount += 1;
    response.statusCode = 503;
    setTimeout(
      () => response.end('{"type":"/problems/not-ready","code":"not-ready","title":"The database is unavailable."}'),
      60,
    );
  });
  await new Promise<void>((resolve) => void slow.listen(0, '127.0.0.1', resolve));
  const url = `http://127.0.0.1:${(slow.address() as AddressInfo).port}`;
  const access = { server: { url }, authorization: async () => 'Bearer test', renew: async () => false };
  await expect(new Api(access, new Progress(), 100).get('/v1/history')).rejects.toThrow('The database is unavailable.');
  // Two requests exhaust the timeout, or one on a busy machine. Immediate errors would be retried four times.
  expect(requestCount).toBeLessThanOrEqual(2);
  slow.closeAllConnections();
  await new Promise((resolve) => slow.close(resolve));
});
