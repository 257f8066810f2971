import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import {
  createServer,
  type IncomingMessage,
  request,
  type RequestListener,
  type Server,
  type ServerResponse,
} from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer, text } from 'node:stream/consumers';
import { setTimeout as wait } from 'node:timers/promises';
import { sendRaw } from '../../../../../../test/support/http/raw-http';
import { parseSettings } from '../../../common/settings/settings';
import { fastReadSettings } from '../fast/plain-requests';
import { readForwardedAddresses } from './caller-address';
import { NodeProxy } from './node-proxy';

const directory = mkdtempSync(join(tmpdir(), 'node-proxy-'));
const servers: Server[] = [];
const allowedOrigin = 'https://console.example.com';
const settings = fastReadSettings(parseSettings({ CORS_ORIGINS: allowedOrigin }));
let url: string;
/** The mock node's request handler, set by each test. */
let nodeHandler: RequestListener;

beforeAll(async () => {
  const path = join(directory, 'node');
  const node = createServer((req, response) => nodeHandler(req, response));
  node.on('checkContinue', (req: IncomingMessage, response: ServerResponse) => nodeHandler(req, response));
  readForwardedAddresses(node, false);
  servers.push(node);
  await once(node.listen(path), 'listening');
  url = await startProxy('node', 60_000);
});
afterAll(() => {
  for (const server of servers) {
    server.closeAllConnections();
    server.close();
  }
  rmSync(directory, { recursive: true });
});

/** Starts a proxy for the node socket with this name, and returns its URL. */
async function startProxy(name: string, slowReaderTimeoutMs: number): Promise<string> {
  const { forward } = new NodeProxy(join(directory, name), slowReaderTimeoutMs, settings);
  const proxy = createServer(forward).on('checkContinue', forward);
  servers.push(proxy);
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  return `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
}

const head = (...lines: string[]): string => [...lines, '', ''].join('\r\n');

describe('NodeProxy', () => {
  it('forwards headers in their original case and order, except hop-by-hop headers', async () => {
    let seen: string[] = [];
    let address: string | undefined;
    nodeHandler = ({ rawHeaders, socket, headers }, response) => {
      seen = rawHeaders;
      address = socket.remoteAddress;
      expect(headers).not.toHaveProperty('config-guardian-caller');
      response.writeHead(200, 'Fine', [
        'X-One',
        'a',
        'x-TWO',
        'b',
        'X-One',
        'c',
        'Keep-Alive',
        'no',
        'Content-Length',
        '0',
      ]);
      response.end();
    };
    const reply = await sendRaw(
      url,
      head(
        'GET / HTTP/1.1',
        'HOST: x',
        'x-Mixed: 1',
        'Config-Guardian-Caller: 10.9.9.9',
        'X-Mixed: 2',
        'Connection: close, X-Hop, host, content-length',
        'X-Hop: gone',
        'TE: trailers',
        'X-Bytes: \u00fc',
      ),
    );
    expect(seen).toEqual(['HOST', 'x', 'x-Mixed', '1', 'X-Mixed', '2', 'X-Bytes', 'Ã¼', 'Connection', 'keep-alive']);
    expect(address).toBe('127.0.0.1');
    expect(reply.head).toMatch(
      /^HTTP\/1\.1 200 Fine\r\nX-One: a\r\nx-TWO: b\r\nX-One: c\r\nContent-Length: 0\r\nDate: [^\r]+\r\nConnection: close$/,
    );
  });

  it("reports the client's address regardless of how many headers it sends", async () => {
    const seen: (string | undefined)[] = [];
    nodeHandler = ({ socket }, response) => {
      seen.push(socket.remoteAddress);
      response.end();
    };
    const many = Array.from({ length: 2_500 }, () => 'a: b');
    const reply = await sendRaw(url, head('GET / HTTP/1.1', 'Host: x', 'Connection: close', ...many));
    const other = request(url, { localAddress: '127.0.0.9', agent: false }).end();
    await once(other, 'response');
    expect(reply.status).toBe(431);
    expect(seen).toEqual(['127.0.0.9']);
  });

  it.each([
    ['with a length', false],
    ['in chunks', true],
  ])('streams large bodies in both directions, %s', async (_label, isChunked) => {
    const sent = Buffer.alloc(5 * 1024 ** 2, 'abcdefg');
    nodeHandler = (req, response) => {
      if (!isChunked) response.setHeader('Content-Length', sent.length);
      req.pipe(response);
    };
    const outgoing = request(url, { method: 'POST', agent: false });
    if (!isChunked) outgoing.setHeader('Content-Length', sent.length);
    outgoing.write(sent.subarray(0, 1_000_000));
    outgoing.end(sent.subarray(1_000_000));
    const [incoming] = (await once(outgoing, 'response')) as [IncomingMessage];
    expect((await buffer(incoming)).equals(sent)).toBe(true);
  });

  it.each(['GET', 'DELETE', 'POST'])('keeps the framing of a chunked %s body', async (method) => {
    const bodies: string[] = [];
    nodeHandler = (req, response) => void text(req).then((body) => response.end(String(bodies.push(body))));
    await sendRaw(
      url,
      head(`${method} / HTTP/1.1`, 'Host: x', 'Transfer-Encoding: chunked') + '3\r\nabc\r\n0\r\n\r\n',
      head('GET / HTTP/1.1', 'Host: x', 'Connection: close'),
    );
    expect(bodies).toEqual(['abc', '']);
  });

  it('responds to pipelined requests in order', async () => {
    nodeHandler = ({ url: req }, response) => void setTimeout(() => response.end(req), req === '/1' ? 100 : 0);
    const { head: first, body } = await sendRaw(
      url,
      [1, 2, 3].map((n) => head(`GET /${n} HTTP/1.1`, 'Host: x', ...(n === 3 ? ['Connection: close'] : []))).join(''),
    );
    expect(`${first}${body}`.match(/\/\d(?!\.)/g)).toEqual(['/1', '/2', '/3']);
  });

  it('sends no body for HEAD or 304', async () => {
    nodeHandler = ({ method }, response) =>
      response.writeHead(method === 'HEAD' ? 200 : 304, { ETag: '"1"', 'Content-Length': 7 }).end();
    for (const method of ['HEAD', 'GET']) {
      const { head: reply, body } = await sendRaw(url, head(`${method} / HTTP/1.1`, 'Host: x', 'Connection: close'));
      expect([/Content-Length: 7/.test(reply), body]).toEqual([true, '']);
    }
  });

  it('sends 100 Continue only when the node does', async () => {
    nodeHandler = (req, response) => {
      if (req.headers.expect === undefined || req.url === '/no')
        return void response.writeHead(401, { Connection: 'close' }).end();
      response.writeContinue();
      void text(req).then((body) => response.end(`got ${body}`));
    };
    const post = (path: string) =>
      head(`POST ${path} HTTP/1.1`, 'Host: x', 'Expect: 100-continue', 'Content-Length: 2', 'Connection: close');
    const socket = connect(Number(new URL(url).port), '127.0.0.1', () => socket.write(post('/yes')));
    const [first] = (await once(socket, 'data')) as [Buffer];
    expect(first.toString()).toBe('HTTP/1.1 100 Continue\r\n\r\n');
    socket.write('hi');
    expect((await buffer(socket)).toString()).toContain('got hi');
    const { status, head: reply } = await sendRaw(url, post('/no'));
    expect([status, reply.includes('100 Continue')]).toEqual([401, false]);
  });

  it('does not use chunked encoding for a request without a body', async () => {
    let seen: IncomingMessage['headers'] = {};
    nodeHandler = ({ headers }, response) => {
      seen = headers;
      response.end();
    };
    await sendRaw(url, head('POST / HTTP/1.1', 'Host: x', 'Connection: close'));
    expect(seen).toMatchObject({ 'content-length': '0' });
    expect(seen).not.toHaveProperty('transfer-encoding');
  });

  it('flushes the headers of a stream immediately, and closes it when the client disconnects', async () => {
    const closed = new Promise<void>((resolve) => {
      nodeHandler = (_req, response) => {
        response.once('close', resolve).flushHeaders();
      };
    });
    const client = request(url, { agent: false }).on('error', () => undefined);
    client.end();
    await once(client, 'response');
    client.destroy();
    await closed;
  });

  it('aborts an upload when the client disconnects', async () => {
    const client = request(url, { method: 'PUT', agent: false, headers: { 'Content-Length': 100 } }).on(
      'error',
      () => undefined,
    );
    const aborted = new Promise<boolean>((resolve) => {
      nodeHandler = (req) => void req.once('data', () => client.destroy()).once('close', () => resolve(!req.complete));
    });
    client.write('a');
    expect(await aborted).toBe(true);
  });

  it('closes the connection if the node fails mid-response, and returns 503 if it fails earlier', async () => {
    nodeHandler = ({ url: req, socket }, response) => {
      if (req === '/half') response.writeHead(200, { 'Content-Length': 100 }).write('half');
      setTimeout(() => socket.destroy(), 50);
    };
    const half = await sendRaw(url, head('GET /half HTTP/1.1', 'Host: x'));
    expect([half.status, half.body]).toEqual([200, 'half']);
    const { status, body } = await sendRaw(url, head('GET /none HTTP/1.1', 'Host: x'));
    expect([status, (JSON.parse(body) as { code: string }).code]).toEqual([503, 'not-ready']);
  });

  it('returns outcome-unknown for a write that the node may have received', async () => {
    const received: unknown[] = [];
    nodeHandler = (req) => {
      received.push(req.method);
      req.resume().once('end', () => req.socket.destroy());
    };
    for (const method of ['PUT', 'POST', 'DELETE', 'PATCH']) {
      const { status, body } = await sendRaw(url, `${head(`${method} /x HTTP/1.1`, 'Host: x', 'Content-Length: 2')}{}`);
      expect([status, (JSON.parse(body) as { code: string }).code]).toEqual([504, 'outcome-unknown']);
    }
    expect(received).toEqual(['PUT', 'POST', 'DELETE', 'PATCH']);
  });

  it('closes an EventSource connection if the node is down, because an error status would stop it from reconnecting', async () => {
    const deadUrl = await startProxy('nobody', 60_000);
    const headers = { accept: 'text/event-stream', 'cache-control': 'no-cache' };
    await expect(fetch(`${deadUrl}/v1/watch/x`, { headers })).rejects.toThrow('fetch failed');
    expect((await fetch(`${deadUrl}/v1/watch/x`)).status).toBe(503);
  });

  it('returns not-ready for a write if the node is down', async () => {
    const deadUrl = await startProxy('nowhere', 60_000);
    const { status, body } = await sendRaw(deadUrl, `${head('PUT /x HTTP/1.1', 'Host: x', 'Content-Length: 2')}{}`);
    expect([status, (JSON.parse(body) as { code: string }).code]).toEqual([503, 'not-ready']);
  });

  it('exposes the error and Retry-After to an allowed origin', async () => {
    const deadUrl = await startProxy('closed', 60_000);
    const errorFor = async (origin: string) => {
      const { status, headers } = await fetch(`${deadUrl}/v1/projects`, { headers: { origin } });
      const names = ['access-control-allow-origin', 'access-control-expose-headers', 'retry-after'];
      return [status, ...names.map((name) => headers.get(name))];
    };
    expect(await errorFor(allowedOrigin)).toEqual([503, allowedOrigin, expect.stringContaining('Retry-After'), '1']);
    expect((await errorFor('https://other.example.com'))[1]).toBeNull();
  });

  it('accepts a CORS preflight if the node is down, so that the page can read the error', async () => {
    const deadUrl = await startProxy('away', 60_000);
    const sendPreflight = async (headers: Readonly<Record<string, string>>) => {
      const { status, headers: reply } = await fetch(`${deadUrl}/v1/read`, { method: 'OPTIONS', headers });
      return [status, ...['allow-origin', 'max-age'].map((name) => reply.get(`access-control-${name}`))];
    };
    const preflight = { 'access-control-request-method': 'GET' };
    expect(await sendPreflight({ origin: allowedOrigin, ...preflight })).toEqual([204, allowedOrigin, '600']);
    expect(await sendPreflight({ origin: 'https://other.example.com', ...preflight })).toEqual([204, null, '600']);
    expect(await sendPreflight({ origin: allowedOrigin })).toEqual([503, allowedOrigin, null]);
  });

  it("applies the client's backpressure to the node", async () => {
    let written = 0;
    let disconnected: Promise<unknown> | undefined;
    nodeHandler = (_req, response) => {
      disconnected = once(response, 'close');
      const writeMore = (): void => {
        do written += 64 * 1024;
        while (response.write(Buffer.alloc(64 * 1024)));
        response.once('drain', writeMore);
      };
      writeMore();
    };
    const shortTimeoutUrl = await startProxy('node', 2_000);
    const socket = connect(Number(new URL(shortTimeoutUrl).port), '127.0.0.1', () =>
      socket.write(head('GET / HTTP/1.1', 'Host: x')),
    );
    socket.pause();
    for (let before = -1; written === 0 || written > before;) {
      before = written;
      await wait(300);
      expect(written).toBeLessThan(64 * 1024 ** 2);
    }
    // The proxy also disconnects a client that reads nothing at all.
    socket.resume();
    socket.pause();
    expect(await Promise.race([disconnected, wait(20_000, 'open', { ref: false })])).not.toBe('open');
    await once(socket.resume(), 'close');
  });
});
