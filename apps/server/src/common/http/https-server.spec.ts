import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { connect } from 'node:tls';
import type { ConnectionOptions } from 'node:tls';
import { anAuthority } from '../../../../../libs/raft-node/test/a-certificate';
import { httpsOptions } from './https-server';

const authority = anAuthority('clients');
const server = createServer(httpsOptions(authority.issue('127.0.0.1')));
beforeAll(() => new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve)));
afterAll(() => new Promise((resolve) => server.close(resolve)));

const agreedOn = (options: ConnectionOptions): Promise<string> =>
  new Promise((resolve, reject) => {
    const { port } = server.address() as AddressInfo;
    const socket = connect({ host: '127.0.0.1', port, ca: authority.ca, ...options }, () => {
      resolve(socket.getCipher().name);
      socket.destroy();
    }).once('error', reject);
  });

it('prefers the newest TLS version and its strongest cipher', async () => {
  await expect(agreedOn({})).resolves.toBe('TLS_AES_256_GCM_SHA384');
});

it('accepts only TLS 1.2 ciphers with forward secrecy and authenticated encryption', async () => {
  const old = { maxVersion: 'TLSv1.2' } as const;
  const good = 'ECDHE-ECDSA-AES128-GCM-SHA256';
  await expect(agreedOn({ ...old, ciphers: `${good}:ECDHE-ECDSA-AES256-SHA` })).resolves.toBe(good);
  for (const ciphers of ['ECDHE-ECDSA-AES256-SHA', 'ECDHE-ECDSA-AES256-SHA384'])
    await expect(agreedOn({ ...old, ciphers })).rejects.toThrow();
});
