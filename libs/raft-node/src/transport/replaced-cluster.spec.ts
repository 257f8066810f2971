import { eventually } from '../../../../test/support/common/eventually';
import { anIdentity, aTransport, closeAll, twoTransports } from '../../test/test-transport';
import type { PeerIdentity } from './transport';

const successor: PeerIdentity = {
  ...anIdentity('node-4', 'cluster-c'),
  replacedClusterIds: ['cluster-b', 'cluster-a'],
};
const body = Buffer.alloc(0);
const options = { timeoutMs: 10_000 };

describe('a transport whose cluster was replaced', () => {
  afterEach(closeAll);

  it('learns that from any node of the new cluster that has the address of a peer', async () => {
    const [old, current] = [await aTransport('node-1'), await aTransport('node-4', { identity: successor })];
    old.connectTo({ nodeId: 'node-2', address: current.address });
    await eventually(() => old.replacements.length > 0 && current.refused['replaced'] !== undefined);
    expect(old.replacements[0]).toEqual({ successorId: 'cluster-c', from: successor });
    expect([current.replacements, current.foreignPeers, current.peers, old.peers]).toEqual([[], [], [], []]);
  });

  it('learns that from a node of the new cluster that connects', async () => {
    const [old, current] = [await aTransport('node-1'), await aTransport('node-4', { identity: successor })];
    await expect(current.transport.requestAt(old.address, 'echo', body, options)).rejects.toThrow(
      'node-1 belongs to cluster cluster-a, which was replaced by cluster cluster-c',
    );
    await eventually(() => old.replacements.length > 0);
    expect(old.replacements[0]?.successorId).toBe('cluster-c');
  });

  it('passes that on to the peers that were connected, and opens no more connections', async () => {
    const { one, two } = await twoTransports();
    one.transport.setIdentity({ ...anIdentity('node-1'), successorId: 'cluster-c' });
    await eventually(() => two.replacements.length > 0);
    expect(two.replacements[0]?.successorId).toBe('cluster-c');
    one.connectTo(two);
    const unreachable = { code: 'unreachable' };
    await expect(one.transport.request('node-2', 'echo', body, options)).rejects.toMatchObject(unreachable);
    await expect(one.transport.requestAt(two.address, 'echo', body, options)).rejects.toMatchObject(unreachable);
  });

  it('tells a joining node why it is rejected, without stopping it', async () => {
    const old = await aTransport('node-1', { identity: { ...anIdentity('node-1'), successorId: 'cluster-c' } });
    const joining = await aTransport('node-5', { identity: anIdentity('node-5', null) });
    await expect(joining.transport.requestAt(old.address, 'echo', body, options)).rejects.toThrow(
      'replaced by cluster cluster-c',
    );
    expect(joining.replacements).toEqual([]);
  });
});

describe('a transport whose cluster was not replaced', () => {
  afterEach(closeAll);

  it.each([
    ['does not know the secret', { identity: successor, secrets: ['another secret'] }],
    ['belongs to a copy', { identity: anIdentity('node-4', 'cluster-c') }],
    ['replaced another cluster', { identity: { ...successor, replacedClusterIds: ['cluster-b'] } }],
    ['was replaced itself', { identity: { ...anIdentity('node-4', 'cluster-b'), successorId: 'cluster-c' } }],
  ])('is not stopped by a peer that %s', async (_, peerOptions) => {
    const [own, peer] = [await aTransport('node-1'), await aTransport('node-4', peerOptions)];
    await expect(peer.transport.requestAt(own.address, 'echo', body, options)).rejects.toThrow();
    await expect(own.transport.requestAt(peer.address, 'echo', body, options)).rejects.toThrow();
    await own.transport.close();
    expect(own.replacements).toEqual([]);
  });
});
