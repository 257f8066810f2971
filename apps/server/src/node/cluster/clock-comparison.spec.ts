import type { ConsensusNode } from '../../storage/consensus/consensus-node';
import type { PeerNetwork } from '../../storage/consensus/peers/peer-network';
import { ClockComparison } from './clock-comparison';

/** `aheadMs` says how far each peer's clock is ahead. A peer without an entry is down. */
function aComparison(aheadMs: Readonly<Record<string, number>>): ClockComparison {
  const members = ['node-1', 'node-2', 'node-3'].map((nodeId) => ({ nodeId }));
  const request = (nodeId: string) =>
    nodeId in aheadMs
      ? Promise.resolve({ at: Date.now() + (aheadMs[nodeId] ?? 0) })
      : Promise.reject(new Error('it is down'));
  const node = { log: { status: () => ({ members }) } } as unknown as ConsensusNode;
  return new ClockComparison(node, { request, identity: { nodeId: 'node-1' } } as unknown as PeerNetwork);
}

describe('ClockComparison', () => {
  beforeEach(() => jest.useFakeTimers({ now: 1_000_000 }));
  afterEach(() => jest.useRealTimers());

  it.each([
    ['one peer is ahead', { 'node-2': 60_000, 'node-3': 10 }, 60_000],
    ['this node is ahead', { 'node-2': -60_000, 'node-3': -59_990 }, 0],
    ['one peer does not respond', { 'node-3': 5_000 }, 5_000],
    ['no peer responds', {}, undefined],
  ])('reports how far this clock is behind when %s', async (_, aheadMs, behindMs) => {
    const clocks = aComparison(aheadMs);
    await clocks.compare();
    expect(clocks.behindMs).toBe(behindMs);
  });
});
