import express, { type RequestHandler } from 'express';
import request from 'supertest';
import { compressionMiddleware } from './compression.middleware';

const text = JSON.stringify('x'.repeat(5_000));

async function get(
  path: string,
  {
    type = 'application/json',
    encodings = 'gzip',
    headers = {},
    body = text,
  }: { type?: string; encodings?: string; headers?: object; body?: string } = {},
) {
  const handler: RequestHandler = (_request, response) => {
    response.set(headers).type(type).send(body);
  };
  const app = express().set('etag', false).use(compressionMiddleware(), handler);
  return request(app).get(path).set('Accept-Encoding', encodings);
}

describe('response compression', () => {
  it.each([
    ['gzip', 'gzip'],
    ['br', 'br'],
    ['br;q=0, gzip', 'gzip'],
  ])('for Accept-Encoding %s uses %s', async (encodings, coding) => {
    const { headers } = await get('/v1/users', { encodings });
    expect(headers).toMatchObject({ 'content-encoding': coding, vary: 'Accept-Encoding' });
  });

  it.each([
    ['clients that do not accept compression', '/v1/users', { encodings: 'identity' }],
    ['small bodies', '/v1/users', { body: '{}' }],
    ['responses with tokens', '/v1/auth/login', {}],
    ['no-store responses', '/v1/projects', { headers: { 'Cache-Control': 'no-store' } }],
    ['event streams', '/v1/watch/x', { type: 'text/event-stream' }],
    ['the read API, which compresses its own responses', '/v1/read/x', {}],
    ['backups, which are already compressed', '/v1/cluster/backup', { type: 'application/gzip' }],
    ['incompressible media types', '/v1/users', { type: 'image/png' }],
  ])('skips %s', async (_label, path, options) => {
    const { headers, status } = await get(path, options);
    expect(status).toBe(200);
    expect(headers['content-encoding']).toBeUndefined();
    expect(headers['content-length']).toBeDefined();
  });
});
