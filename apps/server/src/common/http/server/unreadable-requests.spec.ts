import express from 'express';
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import { type AddressInfo, connect, type Socket } from 'node:net';
import type { PinoLogger } from 'nestjs-pino';
import { type RawResponse, readResponse, sendRaw } from '../../../../../../test/support/http/raw-http';
import { type ProblemCode, problems } from '../../problems/problems';
import { contextMiddleware } from '../middleware/context.middleware';
import { jsonBodyMiddleware } from '../middleware/json-body.middleware';
import { handleUnreadableRequests } from './unreadable-requests';

const maxRequestBytes = 1_000;
const head = (...lines: readonly string[]): string => [...lines, '', ''].join('\r\n');
const post = (...headers: readonly string[]): string =>
  head('POST /x HTTP/1.1', 'Host: x', 'Content-Type: application/json', ...headers);
const chunk = (text: string): string => `${text.length.toString(16)}\r\n${text}\r\n`;

let server: Server;
let url: string;
const logged: unknown[] = [];

beforeAll(async () => {
  const app = express()
    .use(contextMiddleware(60_000), ...jsonBodyMiddleware({ maxRequestBytes, maxDepth: 10 }))
    .use((request, response) => void response.json(request.body ?? null));
  server = createServer({ connectionsCheckingInterval: 20 }, app);
  handleUnreadableRequests(server, { info: (line: unknown) => logged.push(line) } as unknown as PinoLogger);
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});

afterAll(() => {
  server.closeAllConnections();
  server.close();
});

function expectProblem(response: RawResponse, code: ProblemCode): void {
  const { status } = problems[code];
  const problem = JSON.parse(response.body) as Record<string, unknown>;
  expect(response.status).toBe(status);
  expect(response.head).toMatch(/^Content-Type: application\/problem\+json/im);
  expect(response.head).toMatch(new RegExp(`^X-Request-Id: ${String(problem['requestId'])}$`, 'im'));
  expect(problem).toMatchObject({ code, status, type: `/problems/${code}`, title: problems[code].title });
  for (const field of ['detail', 'instance']) expect(problem[field]).toEqual(expect.stringMatching(/./));
}

const expectClosed = (response: RawResponse): void => expect(response.head).toMatch(/^Connection: close$/im);

describe('a request that Node cannot parse', () => {
  const unreadable: readonly (readonly [string, ProblemCode, string])[] = [
    ['data that is not HTTP', 'malformed-request', head('nonsense')],
    ['an unknown method', 'malformed-request', head('STEAL / HTTP/1.1', 'Host: x')],
    ['an unknown version', 'malformed-request', head('GET / HTTP/9.9', 'Host: x')],
    ['a header name with a NUL', 'malformed-request', head('GET / HTTP/1.1', 'Host: x', 'X\0: y')],
    ['no Host', 'malformed-request', head('GET / HTTP/1.1')],
    ['two Hosts', 'malformed-request', head('GET / HTTP/1.1', 'Host: x', 'host: x')],
    ['two Hosts in HTTP/1.0', 'malformed-request', head('GET / HTTP/1.0', 'Host: x', 'Host: y')],
    ['an invalid Host', 'malformed-request', head('GET / HTTP/1.1', 'Host: x y/<>')],
    ['a tunnel', 'method-not-allowed', head('CONNECT a:1 HTTP/1.1', 'Host: x')],
    ['a target without a path', 'malformed-request', head('GET foo:// HTTP/1.1', 'Host: x')],
    ['two lengths', 'malformed-request', post('Content-Length: 1', 'Content-Length: 2')],
    [
      'both Content-Length and chunked encoding',
      'malformed-request',
      post('Content-Length: 1', 'Transfer-Encoding: chunked'),
    ],
    ['a chunk without a size', 'malformed-request', `${post('Transfer-Encoding: chunked')}zz\r\n`],
    ['endless chunk extensions', 'payload-too-large', `${post('Transfer-Encoding: chunked')}1;${'a'.repeat(20_000)}`],
    ['20 kB of headers', 'headers-too-large', head('GET / HTTP/1.1', 'Host: x', `X: ${'x'.repeat(20_000)}`)],
  ];

  it.each(unreadable)('%s: returns %s and closes the connection', async (_label, code, request) => {
    const response = await sendRaw(url, request);
    expectProblem(response, code);
    expectClosed(response);
    if (code !== 'malformed-request') expect(response.head).toMatch(/^X-Content-Type-Options: nosniff$/im);
  });

  it('is logged with the request ID of the response', async () => {
    const { body } = await sendRaw(url, head('nonsense'));
    const { requestId } = JSON.parse(body) as { requestId: string };
    expect(logged).toContainEqual({ reqId: requestId, code: 'HPE_INVALID_METHOD' });
  });

  it('keeps its request ID if only the body is malformed', async () => {
    const response = await sendRaw(url, `${post('X-Request-Id: mine', 'Transfer-Encoding: chunked')}zz\r\n`);
    expect(response.head).toMatch(/^X-Request-Id: mine$/im);
  });

  it('returns request-timeout when the headers arrive too slowly', async () => {
    server.headersTimeout = 50;
    try {
      expectProblem(await sendRaw(url, 'GET / HTTP/1.1\r\nHost: x\r\n'), 'request-timeout');
    } finally {
      server.headersTimeout = 60_000;
    }
  });
});

describe('an oversized body', () => {
  function startRequest(...parts: readonly string[]): Socket {
    const socket = connect(Number(new URL(url).port), '127.0.0.1');
    for (const part of parts) socket.write(part);
    return socket;
  }

  it('is rejected by its Content-Length before it is sent', async () => {
    const response = await readResponse(startRequest(post('Content-Length: 1001')));
    expectProblem(response, 'payload-too-large');
  });

  it('is rejected as soon as a chunked body exceeds the limit', async () => {
    const socket = startRequest(post('Transfer-Encoding: chunked'), chunk('"'.padEnd(600)), chunk(''.padEnd(600)));
    expectProblem(await readResponse(socket), 'payload-too-large');
  });

  it('is reported to a client that keeps sending briefly', async () => {
    const socket = startRequest(post('Content-Length: 3000000'), 'x'.repeat(1_000_000));
    const response = readResponse(socket);
    await once(socket, 'data');
    socket.write('x'.repeat(1_000_000));
    expectProblem(await response, 'payload-too-large');
  });

  it('is reported immediately, and the connection stays open until the client has sent everything', async () => {
    const socket = startRequest(post('Content-Length: 3000000', 'Connection: close'), 'x'.repeat(1_000_000));
    const errors: unknown[] = [];
    socket.on('error', (error) => errors.push(error));
    const response = readResponse(socket);
    await once(socket, 'data');
    for (let parts = 0; parts < 20; parts += 1) {
      await new Promise((resolve) => socket.write('x'.repeat(100_000), resolve));
      await new Promise(setImmediate);
    }
    expectProblem(await response, 'payload-too-large');
    expect([errors, socket.bytesWritten > 3_000_000]).toEqual([[], true]);
  });

  it('closes the connection once the client stops sending', async () => {
    const socket = startRequest(post('Content-Length: 3000000', 'Connection: close'), 'x'.repeat(1_000_000));
    expectProblem(await readResponse(socket), 'payload-too-large');
  });

  it('leaves the connection usable once the client has sent everything', async () => {
    const next = head('GET / HTTP/1.1', 'Host: x', 'Connection: close');
    const response = await readResponse(startRequest(post('Content-Length: 1001'), 'x'.repeat(1001), next));
    expect(response.status).toBe(413);
    expect(response.body).toMatch(/HTTP\/1\.1 200 OK/);
  });

  it('gets an immediate 413 instead of 100 Continue', async () => {
    const response = await readResponse(startRequest(post('Content-Length: 1001', 'Expect: 100-continue')));
    expectProblem(response, 'payload-too-large');
    expectClosed(response);
  });
});

describe('a client that waits for 100 Continue', () => {
  it('gets 100 Continue, then the response', async () => {
    const socket = connect(Number(new URL(url).port), '127.0.0.1');
    socket.write(post('Content-Length: 2', 'Expect: 100-continue', 'Connection: close'));
    const response = readResponse(socket);
    const [first] = (await once(socket, 'data')) as [Buffer];
    expect(String(first)).toMatch(/^HTTP\/1\.1 100 Continue/);
    socket.write('42');
    expect((await response).body).toMatch(/HTTP\/1\.1 200 OK[^]*42$/);
  });

  it('gets only the final response over HTTP/1.0', async () => {
    const request = head(
      'POST /x HTTP/1.0',
      'Content-Type: application/json',
      'Content-Length: 2',
      'Expect: 100-continue',
    );
    const response = await sendRaw(url, `${request}42`);
    expect(response.status).toBe(200);
    expect(response.body).toBe('42');
  });

  it('is rejected immediately and disconnected if the media type is unsupported', async () => {
    const request = head('POST / HTTP/1.1', 'Host: x', 'Content-Type: text/plain', 'Content-Length: 2');
    const response = await sendRaw(url, request.replace(/\r\n\r\n$/, '\r\nExpect: 100-continue\r\n\r\n'));
    expectProblem(response, 'unsupported-media-type');
    expectClosed(response);
  });

  it('is served normally if it sends a different Expect value', async () => {
    const request = head('GET / HTTP/1.1', 'Host: x', 'Expect: miracles', 'Connection: close');
    expect((await sendRaw(url, request)).status).toBe(200);
  });
});
