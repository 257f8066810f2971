import { channel } from 'node:diagnostics_channel';
import { on, once } from 'node:events';
import { createServer, get, type IncomingMessage, request as sendRequest, type ServerResponse } from 'node:http';
import { connect, constants, createServer as createHttp2Server, type ServerHttp2Stream } from 'node:http2';
import { type AddressInfo, connect as connectSocket, type Server } from 'node:net';
import { finished } from 'node:stream/promises';
import { eventually } from '../../../test/support/common/eventually';
import { NodeRequests } from '../src/http/node-requests';
import { IncomingRequests } from '../src/signals/incoming-requests';
import { ProcessSignals } from '../src/signals/process-signals';
import { SimulatedClock } from './simulated-clock';

const server = createServer();
let url: string;
let clock: SimulatedClock;
let signals: ProcessSignals;
beforeAll(async () => void (url = await listen(server)));
afterAll(() => server.close().closeAllConnections());
beforeEach(() => {
  clock = new SimulatedClock();
  signals = ProcessSignals.acquire(clock);
});
afterEach(() => signals.release());

const ignore = (): void => undefined;
const nextResponse = async (): Promise<ServerResponse> => (await once(server, 'request'))[1] as ServerResponse;

async function listen(listener: Server): Promise<string> {
  await once(listener.listen(0, '127.0.0.1'), 'listening');
  return `http://127.0.0.1:${(listener.address() as AddressInfo).port}`;
}

async function open(userAgent = 'curl', body = '') {
  const caller = sendRequest(url, { method: 'POST', agent: false, headers: { 'User-Agent': userAgent } });
  const callerClosed = new Promise((resolve) => caller.once('close', resolve));
  caller.on('error', ignore).end(body);
  const response = await nextResponse();
  return { caller, response, closed: Promise.all([callerClosed, once(response, 'close')]) };
}

async function serve(status: number, durationMs = 0, userAgent?: string): Promise<void> {
  const { response, closed } = await open(userAgent);
  clock.advance(durationMs);
  response.writeHead(status).end();
  await closed;
}

describe('incoming requests', () => {
  it('are reported before the first one only by a process that listens', () => {
    const listResources = jest.spyOn(process, 'getActiveResourcesInfo').mockReturnValue(['TCPSocketWrap']);
    expect(new IncomingRequests(clock).read()).toEqual({});
    listResources.mockRestore();
    expect(new IncomingRequests(clock).read()).toMatchObject({ responses: { all: 0, bad: 0 } });
  });

  it('count by their status, also after another client has closed', async () => {
    ProcessSignals.acquire(clock).release();
    for (const status of [200, 304, 302, 401, 429, 503]) await serve(status, 7);
    await serve(200, 20_000);
    expect(signals.read()).toMatchObject({
      responses: { all: 7, bad: 1 },
      refusals: { all: 6, bad: 3 },
      latency: { all: 3, totalMs: 10_014 },
    });
  });

  it.each(['caller', 'response'] as const)('fail if the %s closes before the headers', async (side) => {
    const request = await open();
    request.response.once('close', () => request.response.end('too late'));
    request[side].destroy();
    await request.closed;
    clock.advance(31_000);
    expect(signals.read()).toMatchObject({ responses: { all: 1, bad: 1 }, refusals: { all: 0 } });
  });

  it('fail after 30 s without headers, even if an unread body hides that the caller has left', async () => {
    const { caller, response, closed } = await open('curl', 'x'.repeat(1_000_000));
    caller.destroy();
    clock.advance(29_000);
    expect(signals.read().responses).toEqual({ all: 0, bad: 0 });
    clock.advance(1_000);
    expect(signals.read().responses).toEqual({ all: 1, bad: 1 });
    response.end();
    await closed;
    expect(signals.read().responses).toEqual({ all: 1, bad: 1 });
  });

  it.each([1_000, 60_000])('that stream for %i ms until the caller leaves are good, without latency', async (ms) => {
    const { caller, response, closed } = await open();
    response.write('event');
    await once(caller, 'response');
    clock.advance(ms);
    caller.destroy();
    await closed;
    expect(signals.read()).toMatchObject({ responses: { all: 1, bad: 0 }, latency: { all: 0 } });
  });

  it.each<[string, (response: ServerResponse) => unknown]>([
    ['a timeout', (response) => response.setTimeout(1)],
    ['an error handler', (response) => response.socket?.destroy()],
    ['a failed upstream', (response) => response.destroy(Object.assign(new Error('reset'), { code: 'ECONNRESET' }))],
  ])('fail if %s breaks off the body', async (_, breakOff) => {
    const { caller, response, closed } = await open();
    response.write('part');
    await once(caller, 'response');
    breakOff(response);
    await closed;
    expect(signals.read().responses).toEqual({ all: 1, bad: 1 });
  });

  it('are good if the caller resets the connection during the body', async () => {
    const { caller, response, closed } = await open();
    response.write('event');
    await once(caller, 'response');
    caller.socket?.resetAndDestroy();
    await closed;
    expect(signals.read().responses).toEqual({ all: 1, bad: 0 });
  });

  it('are good if a server that shuts down ends their stream', async () => {
    const draining = createServer();
    const caller = get(await listen(draining), { agent: false }).on('error', ignore);
    const [, response] = (await once(draining, 'request')) as [unknown, ServerResponse];
    response.write('event');
    await once(caller, 'response');
    draining.close().closeAllConnections();
    await once(response, 'close');
    expect(signals.read().responses).toEqual({ all: 1, bad: 0 });
  });

  it('fail if the handler hangs after writeHead, which sends nothing', async () => {
    const { caller, response, closed } = await open();
    response.writeHead(200);
    caller.destroy();
    await closed;
    expect(signals.read().responses).toEqual({ all: 1, bad: 1 });
  });

  it('count separately in a pipeline', async () => {
    const responses = on(server, 'request');
    const socket = connectSocket(Number(new URL(url).port), '127.0.0.1');
    socket.write('GET / HTTP/1.1\r\nHost: test\r\n\r\n'.repeat(3));
    const [{ socket: accepted }, first] = (await responses.next()).value as [IncomingMessage, ServerResponse];
    await responses.return?.();
    first.end();
    await once(socket, 'data');
    socket.end();
    await once(accepted, 'close');
    expect(signals.read()).toMatchObject({ responses: { all: 3, bad: 2 }, latency: { all: 1 } });
  });

  const upgrade = 'GET / HTTP/1.1\r\nHost: test\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n';
  const upload = 'POST / HTTP/1.1\r\nHost: test\r\nTransfer-Encoding: chunked\r\n\r\n';
  it.each([
    ['are good if the handler upgrades the socket', upgrade, 'HTTP/1.1 101 Switching Protocols\r\n\r\n', '', 0, 0],
    ['fail if an upgrade gets no response', upgrade, '', '', 1, 0],
    ['are refused if the body is malformed', upload, '', 'not a chunk\r\n', 0, 1],
    ['fail if the caller leaves during the upload', upload, '', '9\r\npart', 1, 0],
  ])('%s, also on a reused connection', async (_, head, rawReply, body, failed, refused) => {
    const caller = connectSocket(Number(new URL(url).port), '127.0.0.1').on('error', ignore);
    caller.write('GET / HTTP/1.1\r\nHost: test\r\n\r\n');
    (await nextResponse()).end();
    await once(caller, 'data');
    caller.write(head);
    const response = await nextResponse();
    response.socket?.write(rawReply);
    caller.end(body);
    await once(response, 'close');
    expect(signals.read()).toMatchObject({ responses: { all: 2, bad: failed }, refusals: { bad: refused } });
  });

  it('leave room for as many listeners as without counting', async () => {
    const measureRoom = async (): Promise<number> => {
      const { response, closed } = await open();
      const room = response.socket!.getMaxListeners() - response.socket!.listenerCount('close');
      response.end();
      await closed;
      return room;
    };
    signals.release();
    const room = await measureRoom();
    signals = ProcessSignals.acquire(clock);
    expect(await measureRoom()).toBe(room);
  });

  it('include HTTP/2, with the status of gRPC in headers or trailers', async () => {
    const http2Server = createHttp2Server();
    const session = connect(await listen(http2Server));
    const handle = async (handler: (stream: ServerHttp2Stream) => void, path = '/'): Promise<void> => {
      session.request({ ':path': path }).on('error', ignore).resume();
      const [stream] = (await once(http2Server, 'stream')) as [ServerHttp2Stream];
      handler(stream.resume());
      await once(stream, 'close');
    };
    for (const headers of [{}, { ':status': 404 }, { ':status': 503 }, { 'grpc-status': 14 }])
      await handle((stream) => stream.respond(headers, { endStream: true }));
    for (const status of ['0', '16', '13'])
      await handle((stream) => {
        stream.respond({}, { waitForTrailers: true });
        stream.once('wantTrailers', () => stream.sendTrailers({ 'grpc-status': status })).end('message');
      });
    for (const path of ['/', '/grpc.health.v1.Health/Check'])
      await handle((stream) => stream.close(constants.NGHTTP2_CANCEL), path);
    session.close();
    http2Server.close();
    clock.advance(1_000);
    expect(signals.read()).toMatchObject({
      responses: { all: 8, bad: 4 },
      refusals: { all: 4, bad: 2 },
      latency: { all: 2 },
      probes: { all: 1, bad: 1 },
    });
  });

  it('fail if an error breaks off the body of an HTTP/2 response', async () => {
    const http2Server = createHttp2Server();
    const session = connect(await listen(http2Server));
    const call = session.request().on('error', ignore);
    const [stream] = (await once(http2Server, 'stream')) as [ServerHttp2Stream];
    stream.on('error', ignore).respond();
    await once(call, 'response');
    stream.destroy(new Error('The database is down.'));
    await new Promise((resolve) => stream.once('close', resolve));
    session.close();
    http2Server.close();
    expect(signals.read().responses).toEqual({ all: 1, bad: 1 });
  });

  it('fail after gRPC metadata only if the caller cancels at its deadline', async () => {
    const http2Server = createHttp2Server();
    const session = connect(await listen(http2Server));
    const failures: unknown[] = [];
    for (const timeout of [undefined, '1M', '2S', '2050m']) {
      const call = session.request({ ':method': 'POST', 'grpc-timeout': timeout }).on('error', ignore);
      const [stream] = (await once(http2Server, 'stream')) as [ServerHttp2Stream];
      stream.resume().respond({}, { waitForTrailers: true });
      await once(call, 'response');
      clock.advance(2_000);
      call.close(constants.NGHTTP2_CANCEL);
      await once(stream, 'close');
      failures.push(signals.read().responses?.bad);
    }
    session.close();
    http2Server.close();
    expect(failures).toEqual([0, 0, 1, 2]);
  });
});

describe('probes', () => {
  it.each(['kube-probe/1.31', 'Edge Health Probe', 'Load Balancer Agent', 'HealthCheck/1.0'])(
    'of %s count only as seconds, which are bad for 10 s after a failure',
    async (agent) => {
      await serve(302, 5_000, agent);
      await serve(403, 3_000, agent);
      await serve(503, 2_000, agent);
      await serve(200, 1_000, agent);
      clock.advance(14_000);
      expect(signals.read()).toMatchObject({ probes: { all: 20, bad: 12 }, responses: { all: 0 } });
    },
  );

  it.each([
    ['are reset', 0],
    ['hang', 35_000],
  ])('fail if they %s', async (_, openMs) => {
    const { response, closed } = await open('kube-probe/1.31');
    clock.advance(openMs);
    response.destroy();
    await closed;
    clock.advance(20_000);
    expect(signals.read()).toMatchObject({ probes: { bad: 10 }, responses: { all: 0 } });
  });

  it('do not include scrapes, which are no responses either', async () => {
    await serve(404, 0, 'Prometheus/3.5.0');
    expect([signals.read().probes, signals.read().responses?.all]).toEqual([undefined, 0]);
  });
});

/** Resolves at the response headers, with a function that reads the body. */
type Call = (target: string, signal?: AbortSignal) => Promise<() => Promise<unknown>>;

const callWithFetch: Call = async (target, signal) => {
  const response = await fetch(target, { signal: signal ?? null });
  return () => response.text();
};
const callWithHttp: Call = (target, signal) =>
  new Promise((resolve, reject) => {
    get(target, { signal, agent: false }, (response) => resolve(() => finished(response.resume()))).on('error', reject);
  });

describe.each([
  ['fetch', callWithFetch],
  ['node:http', callWithHttp],
])('outgoing calls with %s', (_name, call) => {
  it('fail with 5xx, 401 and 403, also after early hints', async () => {
    for (const status of [200, 404, 429, 401, 403, 502]) {
      const called = call(url);
      const response = await nextResponse();
      response.writeEarlyHints({ link: '</a.css>; rel=preload' });
      response.writeHead(status).end();
      const readBody = await called;
      await readBody();
    }
    expect(signals.read().calls).toEqual({ all: 6, bad: 3 });
  });

  it('fail if the connection is refused', async () => {
    const stopped = createServer();
    const target = await listen(stopped);
    await once(stopped.close(), 'close');
    await call(target).catch(ignore);
    expect(signals.read().calls).toEqual({ all: 1, bad: 1 });
  });

  it('fail if an error follows the headers', async () => {
    const called = call(url);
    const response = await nextResponse();
    response.write('part');
    const readBody = await called;
    response.socket?.resetAndDestroy();
    await readBody().catch(ignore);
    expect(signals.read().calls).toEqual({ all: 1, bad: 1 });
  });

  it.each<[string, number, unknown]>([
    ['no reason', 0, undefined],
    ['a TimeoutError', 1, new DOMException('ended', 'TimeoutError')],
  ])('whose body is aborted with %s count as %i failures', async (_, bad, reason) => {
    const controller = new AbortController();
    const called = call(url, controller.signal);
    (await nextResponse()).write('part');
    const body = (await called)().catch(ignore);
    clock.advance(5_000);
    controller.abort(reason);
    await body;
    expect(signals.read().calls).toEqual({ all: 1, bad });
  });

  it.each([
    ['is closed', ''],
    ['does not speak HTTP', 'SSH-2.0\r\n'],
  ])('fail if the connection %s', async (_, reply) => {
    const called = call(url).catch(ignore);
    (await nextResponse()).socket?.end(reply);
    await called;
    expect(signals.read().calls).toEqual({ all: 1, bad: 1 });
  });

  it.each<[string, number, number, unknown]>([
    ['no reason', 999, 0, undefined],
    ['no reason', 1_000, 1, undefined],
    ['a string', 0, 0, 'superseded'],
    ['a string', 1_000, 1, 'superseded'],
    ['an error', 0, 0, new Error('The other call won.')],
    ['a TimeoutError', 0, 1, new DOMException('ended', 'TimeoutError')],
    ['an error that names a timeout', 0, 1, new Error('Request timed out')],
  ])('that are aborted with %s after %i ms count as %i failures', async (_, waitedMs, failures, reason) => {
    const controller = new AbortController();
    const called = call(url, controller.signal).catch(ignore);
    await nextResponse();
    clock.advance(waitedMs);
    controller.abort(reason);
    await called;
    expect(signals.read().calls).toEqual({ all: failures, bad: failures });
  });
});

describe('outgoing calls with node:http', () => {
  it('fail if the service gives up on a silent body', async () => {
    const request = get(url).on('error', ignore);
    (await nextResponse()).write('part');
    await once(request, 'response');
    await once(
      request.setTimeout(1, () => request.destroy()),
      'close',
    );
    expect(signals.read().calls).toEqual({ all: 1, bad: 1 });
  });

  it('count even if the service never reads the body', async () => {
    const request = get(url, { agent: false }, ignore);
    (await nextResponse()).end('whole');
    await eventually(() => signals.read().calls?.all === 1);
    request.destroy();
    expect(signals.read().calls).toEqual({ all: 1, bad: 0 });
  });
});

describe('the signals of a process', () => {
  it("omit the SDK's own requests", async () => {
    const requests = new NodeRequests({ tls: () => ({}), proxies: new Map() }, clock);
    const options = { path: '/', timeoutMs: 1_000, signal: new AbortController().signal };
    const sent = requests.request(new URL(url), 'cfg_test', options);
    (await nextResponse()).writeHead(503).end();
    await expect(sent).rejects.toThrow('503');
    expect(signals.read().calls).toEqual({ all: 0, bad: 0 });
  });

  it('survive malformed messages from other libraries', async () => {
    for (const name of ['http.server.request.start', 'http2.server.stream.close', 'undici:request:error'])
      channel(name).publish({});
    await serve(200, 31_000);
    expect(signals.read()).toMatchObject({ responses: { all: 1 }, calls: { all: 1 } });
  });

  it.each([
    [700, 0],
    [4_000, 4],
  ])('count a block of %i ms as %i stalled seconds', (blockedMs, bad) => {
    clock.advance(10_000);
    const now = clock.now();
    jest.spyOn(clock, 'now').mockReturnValue(now + blockedMs);
    expect(signals.read().stalls).toEqual({ all: expect.closeTo(10 + blockedMs / 1_000), bad });
  });
});
