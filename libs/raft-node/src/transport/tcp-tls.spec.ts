import type { AppendMessage } from '@config-guardian/raft';
import { eventually } from '../../../../test/support/common/eventually';
import { aCertificateAuthority } from '../../test/test-certificates';
import { aTransport, closeAll } from '../../test/test-transport';

const clusterCa = aCertificateAuthority('the cluster');
const limits = { backOffMinMs: 5, backOffMaxMs: 20 };

describe('TcpTransport with TLS', () => {
  afterEach(closeAll);

  it('carries messages and requests between nodes with certificates from the same CA', async () => {
    const [one, two] = [
      await aTransport('node-1', { tls: clusterCa.issue('127.0.0.1'), limits }),
      await aTransport('node-2', { tls: clusterCa.issue('127.0.0.1'), limits }),
    ];
    one.connectTo(two);
    await one.waitUntilConnected(two);
    one.append('node-2', 5, 3_000_000);
    await eventually(() => two.messages.length === 1);
    const [entry] = (two.messages[0] as AppendMessage).entries;
    expect(entry!.type === 'command' && Buffer.alloc(3_000_000, 5).equals(entry!.data)).toBe(true);
    const response = await one.transport.request('node-2', 'who', Buffer.from('?'), { timeoutMs: 10_000 });
    expect(String(response)).toBe('who:?');
  });

  it.each([
    [
      'from another CA',
      aCertificateAuthority('another CA').issue('127.0.0.1'),
      /rejected this node's certificate/,
      /client certificate was rejected \(UNABLE_TO_/,
    ],
    [
      'only for servers',
      clusterCa.issue('127.0.0.1', { usages: ['serverAuth'] }),
      /rejected this node's certificate/,
      /does not allow clientAuth/,
    ],
    ['missing', undefined, /may require mutual TLS/, /\(tls, 1 so far\)/],
  ])('rejects a client whose certificate is %s, and both sides name TLS as the cause', async (_, tls, hint, cause) => {
    const one = await aTransport('node-1', { tls: tls && { ...tls, ca: clusterCa.ca }, limits });
    const two = await aTransport('node-2', { tls: clusterCa.issue('127.0.0.1'), limits });
    one.connectTo(two);
    await eventually(() => (two.refused.tls ?? 0) > 0);
    const pending = one.transport.requestAt(two.address, 'join', Buffer.alloc(0), { timeoutMs: 10_000 });
    await expect(pending).rejects.toMatchObject({ code: 'refused', message: expect.stringMatching(hint) });
    expect([one.peers, two.peers]).toEqual([[], []]);
    expect(two.log.join()).toMatch(cause);
    expect(one.log.join()).not.toContain('secret');
  });

  it('rejects a server whose certificate is for another host or from another CA', async () => {
    const one = await aTransport('node-1', { tls: clusterCa.issue('127.0.0.1'), limits });
    for (const tls of [
      clusterCa.issue('node-2.test'),
      { ...aCertificateAuthority('x').issue('127.0.0.1'), ca: clusterCa.ca },
    ]) {
      const two = await aTransport('node-2', { tls, limits });
      const pending = one.transport.requestAt(two.address, 'join', Buffer.alloc(0), { timeoutMs: 10_000 });
      await expect(pending).rejects.toMatchObject({ code: 'refused' });
    }
    expect(one.refused).toEqual({ tls: 2 });
  });

  it('reloads its certificate and CA at runtime for new connections', async () => {
    const newCa = aCertificateAuthority('the new CA');
    const [one, two] = [
      await aTransport('node-1', { tls: clusterCa.issue('127.0.0.1'), limits }),
      await aTransport('node-2', { tls: clusterCa.issue('127.0.0.1'), limits }),
    ];
    const sendRequest = (): Promise<string> =>
      one.transport.requestAt(two.address, 'join', Buffer.from('?'), { timeoutMs: 10_000 }).then(
        ({ body }) => String(body),
        ({ code }: { code: string }) => code,
      );
    const both = clusterCa.ca + newCa.ca;
    const steps: readonly (readonly [() => void, string])[] = [
      [() => undefined, 'join:?'],
      // One side switches to the new CA before the other trusts it.
      [() => two.transport.setTls(newCa.issue('127.0.0.1')), 'refused'],
      [() => one.transport.setTls({ ...clusterCa.issue('127.0.0.1'), ca: both }), 'refused'],
      [() => two.transport.setTls({ ...newCa.issue('127.0.0.1'), ca: both }), 'join:?'],
      [() => two.transport.setTls(newCa.issue('127.0.0.1')), 'refused'],
      [() => one.transport.setTls(newCa.issue('127.0.0.1')), 'join:?'],
    ];
    for (const [step, response] of steps) {
      step();
      expect(await sendRequest()).toBe(response);
    }
    const plain = await aTransport('node-3', { limits });
    expect(() => plain.transport.setTls(newCa.issue('127.0.0.1'))).toThrow(TypeError);
  });

  it('still requires the cluster secret', async () => {
    const one = await aTransport('node-1', { tls: clusterCa.issue('127.0.0.1'), secrets: ['another'], limits });
    const two = await aTransport('node-2', { tls: clusterCa.issue('127.0.0.1'), limits });
    one.connectTo(two);
    await eventually(() => (two.refused.secret ?? 0) > 0);
    await eventually(() => one.log.join().includes('the peer may have a different cluster secret'));
    expect(two.peers).toEqual([]);
  });

  it('times out a client that connects but never starts TLS', async () => {
    const two = await aTransport('node-2', { tls: clusterCa.issue('127.0.0.1'), limits: { handshakeMs: 50 } });
    const one = await aTransport('node-1', { limits });
    const pending = one.transport.requestAt(two.address, 'join', Buffer.alloc(0), { timeoutMs: 10_000 });
    await expect(pending).rejects.toMatchObject({ code: 'refused' });
    await two.transport.close();
  });
});
