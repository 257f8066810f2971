import express from 'express';
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { gzipSync } from 'node:zlib';
import { sendRaw } from '../../../../../../test/support/http/raw-http';
import { Rejected } from '../../problems/rejected';
import { contextMiddleware } from './context.middleware';
import { jsonBodyMiddleware } from './json-body.middleware';
import { sendProblem } from '../problem-details.filter';
import type { ContextRequest } from '../request-context';

const limits = { maxRequestBytes: 300_000, maxDepth: 10 };

let server: Server;
let url: string;

beforeAll(async () => {
  const admit = async ({ headers }: ContextRequest) => {
    if (headers.authorization !== 'good') throw new Rejected('unauthenticated');
  };
  const app = express()
    .use(contextMiddleware(60_000), ...jsonBodyMiddleware(limits, admit))
    .use((request, response) => {
      const { bodyRejection } = (request as ContextRequest).context;
      if (bodyRejection) sendProblem(request, response, bodyRejection);
      else response.json(request.body ?? null);
    });
  server = createServer(app).listen(0, '127.0.0.1');
  await once(server, 'listening');
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});

afterAll(() => {
  server.closeAllConnections();
  server.close();
});

async function post(path: string, body: string | Uint8Array, headers: Readonly<Record<string, string>> = {}) {
  const response = await fetch(`${url}${path}`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json', ...headers },
    body: body as string,
  });
  return { status: response.status, body: (await response.json()) as Record<string, unknown> };
}

const authorized = { Authorization: 'good' };
const gzipped = { 'Content-Encoding': 'gzip' };

describe('jsonBodyMiddleware', () => {
  it('reads plain and compressed bodies of admitted requests', async () => {
    await expect(post('/v1/projects', '{"a":1}', authorized)).resolves.toEqual({ status: 200, body: { a: 1 } });
    const response = await post('/v1/projects', gzipSync('{"a":1}'), { ...authorized, ...gzipped });
    expect(response).toEqual({ status: 200, body: { a: 1 } });
  });

  it('parses and validates large bodies like small ones', async () => {
    const long = 'x'.repeat(200_000);
    await expect(post('/v1/projects', `{"a":"${long}"}`, authorized)).resolves.toEqual({
      status: 200,
      body: { a: long },
    });
    const invalidBodies: readonly (readonly [string | Uint8Array, string])[] = [
      [`{"a":"${long}"`, 'malformed-json'],
      [Buffer.from(`{"a":"${long}\u00ff"}`, 'latin1'), 'malformed-json'],
      [`{"a":"${long}","a":1}`, 'value-not-representable'],
    ];
    for (const [body, code] of invalidBodies)
      await expect(post('/v1/projects', body, authorized)).resolves.toMatchObject({ body: { code } });
  });

  it.each(['/v1/projects', '/v1/auth/register', '/V1/auth/me', '/v1/auth/login/x', '/v1/%61uth/login'])(
    'does not parse a body at %s before authentication',
    async (path) => {
      const parse = jest.spyOn(JSON, 'parse');
      const { status, body } = await post(path, '{"never":"parsed"}');
      expect([status, body['code']]).toEqual([401, 'unauthenticated']);
      expect(parse.mock.calls.filter(([text]) => text.includes('never'))).toEqual([]);
      parse.mockRestore();
    },
  );

  it('closes the connection when the body is left unread', async () => {
    const head =
      'POST /v1/projects HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nContent-Length: 90000\r\n\r\n';
    expect(await sendRaw(url, head, '{')).toMatchObject({ status: 401 });
  });

  it("reads credentials without authentication, regardless of the path's case", async () => {
    for (const path of ['/v1/auth/login', '/v1/Auth/Login/', '/v1/auth/refresh', '/v1/auth/logout'])
      await expect(post(path, '{"a":1}')).resolves.toEqual({ status: 200, body: { a: 1 } });
  });

  it('limits the size of credentials', async () => {
    const large = JSON.stringify({ a: 'x'.repeat(16 * 1024) });
    expect(await post('/v1/auth/login', large)).toMatchObject({ status: 413, body: { code: 'payload-too-large' } });
    const register = await post('/v1/auth/register', large, authorized);
    expect(register).toMatchObject({ status: 413, body: { detail: 'The request body is larger than 16384 bytes.' } });
    const head =
      'POST /v1/auth/login HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n';
    expect(await sendRaw(url, head, `${large.length.toString(16)}\r\n${large}\r\n`)).toMatchObject({ status: 413 });
  });

  it('rejects compressed credentials', async () => {
    const { status, body } = await post('/v1/auth/login', gzipSync('{"a":1}'), gzipped);
    expect([status, body['code']]).toEqual([415, 'unsupported-media-type']);
    expect(body['detail']).toBe('Unsupported Content-Encoding. Accepted encodings: none.');
    await expect(post('/v1/auth/login', '{"a":1}', { 'Content-Encoding': 'identity' })).resolves.toMatchObject({
      status: 200,
    });
  });
});
