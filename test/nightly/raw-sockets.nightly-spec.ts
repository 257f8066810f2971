import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { eventually } from '../support/common/eventually';
import { NodeProcess } from '../support/node/node-process';
import { temporaryDirectory } from '../support/postgres/postgres-directory';
import { sendRaw } from '../support/http/raw-http';

const openSockets = new Set<Socket>();
afterAll(() => {
  for (const socket of openSockets) socket.destroy();
});

function openSocket(url: string, localAddress = '127.0.0.1'): Socket {
  const { port, hostname } = new URL(url);
  const socket = connect({ port: Number(port), host: hostname, localAddress });
  // The server may close a connection with a reset.
  socket.on('error', () => undefined);
  openSockets.add(socket);
  return socket.once('close', () => openSockets.delete(socket));
}

/** Resolves with everything the client receives until the server closes the connection. */
const receivedBy = (socket: Socket): Promise<string> =>
  new Promise((resolve) => {
    let text = '';
    socket.on('data', (chunk) => (text += chunk.toString('latin1')));
    socket.once('close', () => resolve(text));
  });

const post = (...headers: readonly string[]): string =>
  ['POST /v1/auth/login HTTP/1.1', 'Host: a', 'Content-Type: application/json', ...headers, '', ''].join('\r\n');
const smuggled = 'GET /v1/smuggled HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n';

describe.each([0, 1])('a node with %d read workers', (workers) => {
  const directory = temporaryDirectory();
  let node: NodeProcess;

  beforeAll(async () => {
    node = await NodeProcess.onTestServer(join(directory.path, 'data'), { READ_WORKERS: String(workers) });
    await node.start();
  });
  afterAll(async () => {
    await node.kill();
    directory.remove();
  });

  it.each([
    ['Content-Length and chunked encoding', `${post('Content-Length: 4', 'Transfer-Encoding: chunked')}0\r\n\r\n`],
    ['chunked encoding and Content-Length', `${post('Transfer-Encoding: chunked', 'Content-Length: 4')}0\r\n\r\n`],
    ['two lengths', `${post('Content-Length: 2', 'Content-Length: 3')}{} `],
    ['two equal lengths', `${post('Content-Length: 2', 'Content-Length: 2')}{}`],
    ['a list of lengths', `${post('Content-Length: 2, 2')}{}`],
    ['a signed length', `${post('Content-Length: +2')}{}`],
    ['a hexadecimal length', `${post('Content-Length: 0x2')}{}`],
    ['a folded header', `${post('X-A: b', ' Content-Length: 2')}{}`],
    ['a folded coding', `${post('Transfer-Encoding:', ' chunked')}0\r\n\r\n`],
    ['an unknown coding', `${post('Transfer-Encoding: xchunked')}0\r\n\r\n`],
    ['a coding after chunked', `${post('Transfer-Encoding: chunked, identity')}0\r\n\r\n`],
    ['a tab in the Transfer-Encoding name', `${post('Transfer-Encoding\t: chunked')}0\r\n\r\n`],
    ['bare LF line endings', post('Content-Length: 2').replaceAll('\r\n', '\n') + '{}'],
    ['one bare LF', `${post('X-A: b\nContent-Length: 2')}{}`],
    ['one bare CR', `${post('X-A: b\rContent-Length: 2')}{}`],
    ['a bare LF after the chunk size', `${post('Transfer-Encoding: chunked')}2\n{}\r\n0\r\n\r\n`],
    ['a chunk longer than its declared size', `${post('Transfer-Encoding: chunked')}1\r\n{}\r\n0\r\n\r\n`],
    ['an LF in a chunk extension', `${post('Transfer-Encoding: chunked')}2;a\nb\r\n{}\r\n0\r\n\r\n`],
    ['an endless chunk extension', `${post('Transfer-Encoding: chunked')}2;${'a'.repeat(20_000)}`],
    ['a header over 16 KiB', post(`X-A: ${'a'.repeat(17_000)}`)],
    ['many headers that total over 16 KiB', post(...Array.from({ length: 2_000 }, (_, n) => `X-${n}: aaaaa`))],
  ])('rejects a request with %s, responds once and closes the connection', async (_what, request) => {
    const { status, head, body } = await sendRaw(node.url, request, smuggled);
    expect([400, 413, 415, 431]).toContain(status);
    expect(head).toMatch(/^connection: close$/im);
    expect(body).not.toContain('HTTP/1.1');
    await node.untilReady();
  });

  it('counts problems that occur before a request is parsed', async () => {
    const problemCount = async (): Promise<number> => {
      const text = await (await fetch(`${node.url}/metrics`)).text();
      return Number(/^config_guardian_http_problems_total\{code="headers-too-large"\} (\d+)$/m.exec(text)?.[1] ?? 0);
    };
    const before = await problemCount();
    expect((await sendRaw(node.url, post(`X-A: ${'a'.repeat(17_000)}`))).status).toBe(431);
    await eventually('the problem is counted', async () => (await problemCount()) === before + 1);
  });

  it('keeps idle connections open longer than the usual one-minute load balancer timeout', async () => {
    const socket = openSocket(node.url);
    socket.write('GET /health HTTP/1.1\r\nHost: a\r\n\r\n');
    const [response] = (await once(socket, 'data')) as [Buffer];
    socket.destroy();
    // Check the advertised timeout, because waiting for it would take too long.
    expect(Number(/^keep-alive: timeout=(\d+)$/im.exec(response.toString('latin1'))?.[1])).toBeGreaterThan(60);
  });

  it('skips a chunk extension and finds the start of the next request', async () => {
    const chunked = `${post('Transfer-Encoding: chunked')}2;name="a;b"\r\n{}\r\n0\r\n\r\n`;
    const { status, body } = await sendRaw(node.url, chunked, smuggled);
    expect(status).toBe(400);
    expect(body).toMatch(/validation-failed[^]*HTTP\/1\.1 404[^]*route-not-found/);
  });

  it('closes the connection after a chunked HTTP/1.0 request, whose framing is ambiguous', async () => {
    const chunked = post('Transfer-Encoding: chunked', 'Connection: keep-alive').replace('HTTP/1.1', 'HTTP/1.0');
    const { head, body } = await sendRaw(node.url, `${chunked}2\r\n{}\r\n0\r\n\r\n`, smuggled);
    expect(head).toMatch(/^connection: close$/im);
    expect(body).not.toContain('HTTP/1.1');
  });
});

describe('a node with low connection limits', () => {
  const directory = temporaryDirectory();
  const [maxConnections, maxPerAddress] = [10, 3];
  let node: NodeProcess;
  const start = async (workers: number): Promise<void> => {
    const limits = { MAX_CONNECTIONS: String(maxConnections), MAX_CONNECTIONS_PER_ADDRESS: String(maxPerAddress) };
    // A short keep-alive, so that the readiness probes release their connections.
    const variables = { ...limits, KEEP_ALIVE_TIMEOUT: '1s', READ_WORKERS: String(workers) };
    node = await NodeProcess.onTestServer(join(directory.path, `with-${workers}`), variables);
    await node.start();
  };
  afterEach(() => {
    for (const socket of openSockets) socket.destroy();
  });
  afterAll(() => node.kill());
  afterAll(() => directory.remove());

  /** Opens a connection that stays open. Resolves to undefined if it is closed without a response. */
  const holdConnection = (address: string): Promise<Socket | undefined> =>
    new Promise((resolve) => {
      const socket = openSocket(node.url, address);
      socket.once('data', () => resolve(socket)).once('close', () => resolve(undefined));
      socket.write('GET /health HTTP/1.1\r\nHost: a\r\n\r\nGET /health HTTP/1.1\r\nHost: a\r\nX-A: ');
    });
  const holdAll = async (...addresses: readonly string[]): Promise<readonly (Socket | undefined)[]> =>
    Promise.all(addresses.map((address) => holdConnection(address)));
  const fillLimit = (address: string): readonly string[] => Array.from({ length: maxPerAddress }, () => address);

  it('enforces the per-address limit, and reuses freed slots', async () => {
    await start(0);
    const firstAddressSockets = await holdAll(...fillLimit('127.0.0.2'));
    expect(firstAddressSockets).not.toContain(undefined);
    expect(await holdConnection('127.0.0.2')).toBeUndefined();
    expect(await holdConnection('127.0.0.3')).toBeDefined();
    firstAddressSockets[0]?.destroy();
    expect(await eventually('the slot is free', () => holdConnection('127.0.0.2'))).toBeDefined();
  });

  it('closes a connection after KEEP_ALIVE_TIMEOUT', async () => {
    const socket = openSocket(node.url, '127.0.0.7');
    socket.write('GET /health HTTP/1.1\r\nHost: a\r\n\r\n');
    expect(await receivedBy(socket)).toMatch(/^HTTP\/1\.1 200 [^]*^keep-alive: timeout=1$/im);
  });

  it('enforces the total limit across addresses', async () => {
    // Connections from the previous test may still be open.
    const accepted = await eventually('three addresses are at their limit', async () => {
      const granted = await holdAll(...fillLimit('127.0.0.2'), ...fillLimit('127.0.0.3'), ...fillLimit('127.0.0.4'));
      if (!granted.includes(undefined)) return granted;
      for (const socket of granted) socket?.destroy();
      return undefined;
    });
    await eventually('the last slot is free', () => holdConnection('127.0.0.5'));
    expect(await holdConnection('127.0.0.6')).toBeUndefined();
    accepted[0]?.destroy();
    await eventually('a slot is free again', () => holdConnection('127.0.0.6'));
  });

  it('divides the limits among its read workers', async () => {
    await node.kill();
    await start(2);
    const countAccepted = async (...addresses: readonly string[]): Promise<number> =>
      (await holdAll(...addresses)).filter((socket) => socket !== undefined).length;
    const sameAddress = Array<string>(12).fill('127.0.0.2');
    let accepted = 0;
    // A busy worker is skipped, so retry until both have taken their share.
    await eventually('each of the two workers has accepted half of the limit, rounded up', async () => {
      accepted += await countAccepted(...sameAddress);
      return accepted >= 4;
    });
    expect([accepted, await countAccepted(...sameAddress)]).toEqual([4, 0]);
    const others = ['127.0.0.3', '127.0.0.4', '127.0.0.5', '127.0.0.6'].flatMap(fillLimit);
    expect(await countAccepted(...others)).toBeLessThanOrEqual(maxConnections - 4);
  });
});
