import { PeerError } from '@config-guardian/raft-node';
import { Readiness } from '../../common/readiness';
import type { PeerNetwork } from '../../storage/consensus/peers/peer-network';
import { RemovalDrain } from './removal-drain';

function createDrain(removalDrainMs: number) {
  const readiness = new Readiness();
  const network = {
    identity: { nodeId: 'node-1' },
    request: () => Promise.reject(new PeerError('unreachable', 'connection refused')),
  } as unknown as PeerNetwork;
  return { readiness, drain: new RemovalDrain(network, readiness, { removalDrainMs, requestTimeoutMs: 10_000 }) };
}

describe('the drain before a removal', () => {
  afterEach(() => jest.useRealTimers());

  it('does not wait for a node that is down', async () => {
    const { drain, readiness } = createDrain(3_600_000);
    await drain.drain('node-2');
    expect(readiness.isDraining).toBe(false);
  });

  it('ends by itself once the removal has timed out', () => {
    jest.useFakeTimers();
    const { drain, readiness } = createDrain(1);
    void drain.drain('node-1');
    jest.advanceTimersByTime(10_001);
    expect(readiness.isDraining).toBe(true);
    jest.advanceTimersByTime(5_000);
    expect(readiness.isDraining).toBe(false);
  });
});
