import type { IncomingMessage } from 'node:http';
import express, { type Request } from 'express';
import { parseTrustProxy } from '../../settings/trust-proxy';
import { createClientAddressResolver } from './trusted-proxy';

const requestFrom = (remoteAddress: string | undefined, forwarded?: string) =>
  ({
    socket: { remoteAddress },
    connection: { remoteAddress },
    headers: forwarded === undefined ? {} : { 'x-forwarded-for': forwarded },
  }) as unknown as IncomingMessage;

describe('createClientAddressResolver', () => {
  it.each([
    ['false', '127.0.0.1', '192.0.2.1', '127.0.0.1'],
    ['1', '127.0.0.1', '192.0.2.1', '192.0.2.1'],
    ['1', '127.0.0.1', '192.0.2.9, 192.0.2.1', '192.0.2.1'],
    ['2', '127.0.0.1', '192.0.2.9, 192.0.2.1', '192.0.2.9'],
    ['loopback', '::ffff:127.0.0.1', '192.0.2.1', '192.0.2.1'],
    ['loopback', '192.0.2.7', '192.0.2.1', '192.0.2.7'],
    ['loopback', '127.0.0.1', undefined, '127.0.0.1'],
    ['loopback', '127.0.0.1', '', '127.0.0.1'],
    ['loopback', '127.0.0.1', '192.0.2.1, 127.0.0.2', '192.0.2.1'],
    ['loopback', undefined, '192.0.2.1', ''],
  ])(
    'with TRUST_PROXY=%s, peer %s and X-Forwarded-For %s, returns %s as Express does',
    (setting, remote, forwarded, expected) => {
      const trustProxy = parseTrustProxy(setting) ?? false;
      const request = requestFrom(remote, forwarded);
      expect(createClientAddressResolver(trustProxy)(request)).toBe(expected);
      if (remote === undefined) return;
      const app = express().set('trust proxy', typeof trustProxy === 'object' ? [...trustProxy] : trustProxy);
      expect((Object.assign(Object.create(app.request), request, { app }) as Request).ip).toBe(expected);
    },
  );
});
