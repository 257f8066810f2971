import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { aCertificateAuthority } from '../../libs/raft-node/test/test-certificates';
import { eventually } from '../support/common/eventually';
import { freePort } from '../support/common/free-port';
import { NodeProcess } from '../support/node/node-process';
import { temporaryDirectory } from '../support/postgres/postgres-directory';
import { adminPassword } from '../support/node/remote-world';

const host = '127.0.0.1';
const authority = aCertificateAuthority('peers');

/** Replaces a running node's peer certificate, as `https.slow-spec.ts` does with the API certificate. */
describe('a node with a peer certificate', () => {
  const directory = temporaryDirectory();
  const path = (file: string): string => join(directory.path, 'tls', file);
  const peerCertificate = authority.issue(host);
  let node: NodeProcess;
  let port: number;

  function put(pair: { readonly cert?: string; readonly key?: string; readonly ca?: string }): void {
    for (const [part, text] of Object.entries(pair)) writeFileSync(path(part), text);
  }

  /** Returns the fingerprint of the certificate served to peers, or "none: ..." if the handshake fails. */
  const servedFingerprint = (): Promise<string> =>
    new Promise((resolve) => {
      const socket = connect({ host, port, ...peerCertificate }, () => {
        resolve(socket.getPeerCertificate().fingerprint256);
        socket.destroy();
      });
      socket.once('error', ({ message }) => resolve(`none: ${message}`));
    });
  const lines = (text: string): readonly string[] => node.output.split('\n').filter((line) => line.includes(text));
  const metric = async (name: string): Promise<number> => {
    const text = await (await fetch(`${node.url}/metrics`)).text();
    return Number(new RegExp(`^config_guardian_${name}\\{use="peers"\\} (\\S+)$`, 'm').exec(text)?.[1]);
  };

  beforeAll(async () => {
    mkdirSync(join(directory.path, 'tls'), { recursive: true });
    put(authority.issue(host));
    port = await freePort();
    node = await NodeProcess.onTestServer(join(directory.path, 'data'), {
      ADMIN_PASSWORD: adminPassword,
      LOG_LEVEL: 'info',
      CLUSTER_SECRET: 'a secret that is long enough',
      RAFT_LISTEN: `${host}:${port}`,
      RAFT_TLS_CERT: path('cert'),
      RAFT_TLS_KEY: path('key'),
      RAFT_TLS_CA: path('ca'),
    });
    await node.start();
  });

  afterAll(async () => {
    await node.stop();
    directory.remove();
  });

  it('serves a new certificate without a restart', async () => {
    const first = await servedFingerprint();
    expect([first.startsWith('none'), await metric('certificate_refused')]).toEqual([false, 0]);
    put(authority.issue(host, { until: '20981231235959Z' }));
    await eventually('the new certificate is served', async () => (await servedFingerprint()) !== first);
    expect((await metric('certificate_expiry_seconds')) * 1000).toBe(Date.parse('2098-12-31T23:59:59Z'));
    await eventually('the reload is logged', () => lines('RAFT_TLS_CERT: loaded a new certificate').length === 1);
  });

  it('reports the expiry of its CA, if that comes first', async () => {
    put({ ca: authority.renew({ until: '20971231235959Z' }) });
    const expiry = Date.parse('2097-12-31T23:59:59Z') / 1000;
    await eventually('the metric has changed', async () => (await metric('certificate_expiry_seconds')) === expiry);
  });

  it.each([
    ['has expired', authority.issue(host, { until: '20210101000000Z' })],
    ['lacks clientAuth', authority.issue(host, { usages: ['serverAuth'] })],
    ['is from another CA', { ...aCertificateAuthority('another').issue(host), ca: authority.ca }],
    ['does not match its key', { cert: authority.issue(host).cert }],
    ['has an empty key', { key: '' }],
    ['is half written', { cert: authority.issue(host).cert.slice(0, 300) }],
    ['comes with a truncated CA', { ca: authority.ca + aCertificateAuthority('another').ca.slice(0, 300) }],
  ])(
    'keeps the current certificate, with an error and a metric, if the new one %s, and accepts the next',
    async (_what, bad) => {
      const [before, rejections] = [await servedFingerprint(), lines('keeping the current ones').length];
      put(bad);
      await eventually('the certificate is rejected', () => lines('keeping the current ones').length > rejections);
      expect(lines('keeping the current ones').at(-1)).toMatch(/^\{"level":50,.*RAFT_TLS_CERT/);
      expect([await servedFingerprint(), await metric('certificate_refused')]).toEqual([before, 1]);
      await node.untilReady();
      put(authority.issue(host));
      await eventually('the next certificate is served', async () => (await servedFingerprint()) !== before);
      expect([(await servedFingerprint()).startsWith('none'), await metric('certificate_refused')]).toEqual([false, 0]);
    },
  );

  it('does not start with a certificate that peers would reject, and names the cause', async () => {
    await node.stop();
    put(authority.issue(host, { usages: ['serverAuth'] }));
    node.launch();
    expect((await node.ended()).code).toBe(2);
    expect(node.errors).toMatch(
      /RAFT_TLS_CERT: got a certificate that peers would reject: .*does not allow clientAuth/,
    );
  });
});
