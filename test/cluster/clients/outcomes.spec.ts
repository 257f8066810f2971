import { once } from 'node:events';
import { createServer } from 'node:http';
import type { RequestListener, Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { freePort } from '../../support/free-port';
import type { Action } from '../checker/operation';
import { outcomeOf } from './outcomes';
import type { NodeResponse } from './request';
import { isAmbiguous, isRetryable, send } from './request';

const response = (status: number, body: Record<string, unknown> = {}): NodeResponse => ({
  type: 'response',
  status,
  body,
  headers: {},
});
const read: Action = { type: 'read' };
const write: Action = { type: 'write', value: '{"n":1}', expectedVersion: 1 };

describe('outcomeOf', () => {
  it.each([
    [read, response(200, { version: 3, content: { n: 1 } }), { type: 'found', version: 3, value: '{"n":1}' }],
    [read, response(404, { code: 'config-not-found' }), { type: 'missing' }],
    [write, response(200, { version: 2, content: { n: 1 } }), { type: 'done', version: 2 }],
    [write, response(409, { code: 'version-conflict', currentVersion: 5 }), { type: 'conflict', currentVersion: 5 }],
    [{ type: 'create', value: '1' }, response(409, { code: 'key-taken' }), { type: 'taken' }],
    [{ type: 'delete', expectedVersion: null }, response(204), { type: 'done', version: null }],
  ] as const)('%j: %j', (action, reply, outcome) => {
    expect(outcomeOf(reply, action)).toEqual(outcome);
  });

  it.each([
    ['a rollback to the wrong content', write, response(200, { version: 2, content: { n: 2 } })],
    ['an internal error', write, response(500, { code: 'internal-error' })],
    ['a missing project', read, response(404, { code: 'project-not-found' })],
    ['a response without a version', read, response(200, {})],
  ])('returns undefined for %s', (_name, action, reply) => {
    expect(outcomeOf(reply, action)).toBeUndefined();
  });
});

describe('send', () => {
  let server: Server;
  let listener: RequestListener;
  let url: string;

  beforeAll(async () => {
    server = createServer((request, response) => listener(request, response)).listen(0, '127.0.0.1');
    await once(server, 'listening');
    url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  });
  afterAll(() => {
    server.closeAllConnections();
    server.close();
  });

  const sendRequest = (timeoutMs = 5_000) => send(url, { method: 'PUT', path: '/', body: { n: 1 }, timeoutMs });
  const classify = async (reply: ReturnType<typeof sendRequest>) => {
    const settledReply = await reply;
    return { retryable: isRetryable(settledReply), ambiguous: isAmbiguous(settledReply) };
  };

  it('is retryable and unambiguous after a refused connection or a 503', async () => {
    const refused = send(`http://127.0.0.1:${await freePort()}`, { method: 'GET', path: '/', timeoutMs: 5_000 });
    expect(await classify(refused)).toEqual({ retryable: true, ambiguous: false });
    listener = (_request, response) => void response.writeHead(503).end();
    expect(await classify(sendRequest())).toEqual({ retryable: true, ambiguous: false });
  });

  it('is ambiguous after a broken connection, a partial or late response, or a 504', async () => {
    const listeners: RequestListener[] = [
      (request) => request.socket.destroy(),
      (request, response) => {
        response.writeHead(200, { 'content-length': 100 }).write('{"half":');
        setTimeout(() => request.socket.destroy(), 20);
      },
      () => undefined,
      (_request, response) => void response.writeHead(504).end(),
    ];
    for (listener of listeners) expect(await classify(sendRequest(300))).toEqual({ retryable: false, ambiguous: true });
  });
});
