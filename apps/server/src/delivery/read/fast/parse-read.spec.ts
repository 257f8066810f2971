import type { IncomingMessage } from 'node:http';
import { hashApiKey } from '../../../access/projects/api-key';
import { parseFastTarget } from './fast-target';
import { parseRead } from './parse-read';

const [firstKey, secondKey] = [`cfg_${'a'.repeat(43)}`, `cfg_${'b'.repeat(43)}`];
const requestOn = (socket: object, url: string, headers: object = {}, method = 'GET') =>
  ({ method, url, headers, socket }) as unknown as IncomingMessage;

it('parses each request on a connection independently of the previous one', () => {
  const socket = {};
  const byHeader = { 'x-api-key': firstKey };
  const requests = [
    ['/v1/read/app', byHeader, firstKey],
    ['/v1/read/app', byHeader, firstKey],
    ['/v1/read/app', { 'x-api-key': secondKey }, secondKey],
    ['/v1/read/web', { 'x-api-key': secondKey }, secondKey],
    ['/v1/read/app?consistency=local', byHeader, firstKey],
    [`/v1/read/${secondKey}/app`, {}, secondKey],
    [`/v1/read/${firstKey}/app`, {}, firstKey],
  ] as const;
  for (const [url, headers, apiKey] of requests) {
    const request = requestOn(socket, url, headers);
    expect(parseRead(request)).toMatchObject({ target: parseFastTarget(request), keyHash: hashApiKey(apiKey) });
  }
});

it('leaves other requests to the routes, even after a fast read of the same URL', () => {
  const socket = {};
  const url = `/v1/read/${firstKey}/app`;
  expect(parseRead(requestOn(socket, url))).toBeDefined();
  expect(parseRead(requestOn(socket, url, {}, 'PUT'))).toBeUndefined();
  expect(parseRead(requestOn(socket, url, { 'x-api-key': firstKey }))).toBeUndefined();
  expect(parseRead(requestOn(socket, `/v1/read/${firstKey}x/app`))).toBeUndefined();
});

it('does not share its cache between connections', () => {
  const read = parseRead(requestOn({}, `/v1/read/${firstKey}/app`));
  expect(parseRead(requestOn({}, `/v1/read/${firstKey}/app`))).not.toBe(read);
});
