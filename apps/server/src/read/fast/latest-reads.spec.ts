import type { IncomingMessage } from 'node:http';
import { hashApiKey } from '../../projects/api-key';
import { fastTarget } from './fast-target';
import { askedRead } from './latest-reads';

const [one, other] = [`cfg_${'a'.repeat(43)}`, `cfg_${'b'.repeat(43)}`];
const requestOver = (socket: object, url: string, headers: object = {}, method = 'GET') =>
  ({ method, url, headers, socket }) as unknown as IncomingMessage;

it('parses each request on a connection independently of the previous one', () => {
  const socket = {};
  const byHeader = { 'x-api-key': one };
  const requests = [
    ['/v1/read/app', byHeader, one],
    ['/v1/read/app', byHeader, one],
    ['/v1/read/app', { 'x-api-key': other }, other],
    ['/v1/read/web', { 'x-api-key': other }, other],
    ['/v1/read/app?consistency=local', byHeader, one],
    [`/v1/read/${other}/app`, {}, other],
    [`/v1/read/${one}/app`, {}, one],
  ] as const;
  for (const [url, headers, apiKey] of requests) {
    const request = requestOver(socket, url, headers);
    expect(askedRead(request)).toMatchObject({ target: fastTarget(request), keyHash: hashApiKey(apiKey) });
  }
});

it('leaves other requests to the routes, even after a fast read of the same URL', () => {
  const socket = {};
  const url = `/v1/read/${one}/app`;
  expect(askedRead(requestOver(socket, url))).toBeDefined();
  expect(askedRead(requestOver(socket, url, {}, 'PUT'))).toBeUndefined();
  expect(askedRead(requestOver(socket, url, { 'x-api-key': one }))).toBeUndefined();
  expect(askedRead(requestOver(socket, `/v1/read/${one}x/app`))).toBeUndefined();
});

it('does not share its cache between connections', () => {
  const read = askedRead(requestOver({}, `/v1/read/${one}/app`));
  expect(askedRead(requestOver({}, `/v1/read/${one}/app`))).not.toBe(read);
});
