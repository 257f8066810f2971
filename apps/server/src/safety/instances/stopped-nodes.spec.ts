import type { PeerIdentity } from '@config-guardian/raft-node';
import type { PeerMethod, PeerNetwork } from '../../storage/consensus/peers/peer-network';
import { warmUpMs } from './instance-registry';
import { StoppedNodes } from './stopped-nodes';

const methods = new Map<string, PeerMethod>();
const listeners = new Map<string, (peer: PeerIdentity) => void>();
const identityOf = (nodeId: string) => ({ nodeId }) as PeerIdentity;

function start(nodeId: string, ...peers: readonly string[]): StoppedNodes {
  const identity = identityOf(nodeId);
  const node = new StoppedNodes({
    identity,
    transport: {},
    on: (method: string, handler: PeerMethod) => methods.set(`${nodeId} ${method}`, handler),
    onPeer: (listener: (peer: PeerIdentity) => void) => listeners.set(nodeId, listener),
    request: async (to: string, method: string, body: unknown) => methods.get(`${to} ${method}`)?.(body, identity),
  } as unknown as PeerNetwork);
  node.onModuleInit();
  for (const peer of peers) {
    listeners.get(peer)?.(identity);
    listeners.get(nodeId)?.(identityOf(peer));
  }
  return node;
}

describe('StoppedNodes', () => {
  let node: StoppedNodes;

  beforeEach(async () => {
    jest.useFakeTimers();
    node = start('a');
    start('b', 'a');
    start('crashed', 'a', 'b');
    await start('replica', 'a', 'b').announceStop();
  });
  afterEach(() => jest.useRealTimers());

  it('omits a stopped node once its instances have had time to reconnect, but not a crashed one', async () => {
    expect(await node.omitFrom(['crashed', 'replica'], ['b'])).toEqual(['crashed', 'replica']);
    await jest.advanceTimersByTimeAsync(warmUpMs);
    expect(await node.omitFrom(['crashed', 'replica'], ['b'])).toEqual(['crashed']);
  });

  it('learns the stopped nodes from its peers after a restart', async () => {
    const restarted = start('a', 'b');
    await jest.advanceTimersByTimeAsync(warmUpMs);
    expect(await restarted.omitFrom(['replica'], ['b'])).toEqual([]);
  });

  it.each(['a', 'b'])('keeps a node that has started again and reached only %s', async (peer) => {
    start('replica', peer);
    await jest.advanceTimersByTimeAsync(warmUpMs);
    expect(await node.omitFrom(['replica'], ['b'])).toEqual(['replica']);
  });
});
