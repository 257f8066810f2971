import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { connect, type ConnectionOptions } from 'node:tls';
import { aCertificateAuthority } from '../../../../../../libs/raft-node/test/test-certificates';
import { httpsOptions } from './https-server';

const ca = aCertificateAuthority('clients');
const server = createServer(httpsOptions(ca.issue('127.0.0.1')));
beforeAll(() => new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve)));
afterAll(() => new Promise((resolve) => server.close(resolve)));

const negotiateCipher = (options: ConnectionOptions): Promise<string> =>
  new Promise((resolve, reject) => {
    const { port } = server.address() as AddressInfo;
    const socket = connect({ host: '127.0.0.1', port, ca: ca.ca, ...options }, () => {
      resolve(socket.getCipher().name);
      socket.destroy();
    }).once('error', reject);
  });

it('prefers the newest TLS version and its strongest cipher', async () => {
  await expect(negotiateCipher({})).resolves.toBe('TLS_AES_256_GCM_SHA384');
});

it('accepts only TLS 1.2 ciphers with forward secrecy and authenticated encryption', async () => {
  const tls12 = { maxVersion: 'TLSv1.2' } as const;
  const strongCipher = 'ECDHE-ECDSA-AES128-GCM-SHA256';
  await expect(negotiateCipher({ ...tls12, ciphers: `${strongCipher}:ECDHE-ECDSA-AES256-SHA` })).resolves.toBe(
    strongCipher,
  );
  for (const ciphers of ['ECDHE-ECDSA-AES256-SHA', 'ECDHE-ECDSA-AES256-SHA384'])
    await expect(negotiateCipher({ ...tls12, ciphers })).rejects.toThrow();
});
