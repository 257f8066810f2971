import type { IncomingMessage } from 'node:http';
import { parseSettings } from '../../../common/settings/settings';
import { fastReadSettings, PlainRequests } from './plain-requests';

const proxied = (proto: string | undefined, remoteAddress = '127.0.0.1') =>
  ({
    headers: { host: 'x', ...(proto !== undefined && { 'x-forwarded-proto': proto }) },
    rawHeaders: ['Host', 'x'],
    httpVersion: '1.1',
    socket: { remoteAddress },
  }) as unknown as IncomingMessage;

const plainRequestsWith = (variables: Readonly<Record<string, string>>) =>
  new PlainRequests(fastReadSettings(parseSettings(variables)));

describe('a proxied request', () => {
  const headerNames = (requests: PlainRequests, request: IncomingMessage) =>
    requests.headersFor(request).map(([name]) => name);
  const hsts = 'Strict-Transport-Security';

  it.each([
    ['https', 'true', true],
    ['https', '1', true],
    ['https', 'loopback', true],
    ['https, http', '127.0.0.0/8', true],
    ['http, https', 'loopback', false],
    ['https', '192.0.2.1', false],
    ['https', 'false', false],
    [undefined, 'true', false],
  ])('with X-Forwarded-Proto %s and TRUST_PROXY=%s counts as HTTPS: %s', (proto, trustProxy, isSecure) => {
    const requests = plainRequestsWith({ TRUST_PROXY: trustProxy });
    expect(requests.isSecure(proxied(proto))).toBe(isSecure);
    expect(headerNames(requests, proxied(proto)).includes(hsts)).toBe(isSecure);
    expect(requests.isPlain(proxied(proto))).toBe(true);
  });

  it('falls through to the routes, which reject it, if HTTPS is required but was not used', () => {
    const requests = plainRequestsWith({ TRUST_PROXY: 'loopback', REQUIRE_HTTPS: 'true' });
    expect(requests.isPlain(proxied('https'))).toBe(true);
    expect(requests.isPlain(proxied('http'))).toBe(false);
    expect(requests.isPlain(proxied(undefined))).toBe(false);
    expect(requests.isPlain(proxied('https', '192.0.2.1'))).toBe(false);
  });
});
