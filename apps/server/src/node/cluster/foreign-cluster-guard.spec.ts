import type { PeerIdentity } from '@config-guardian/raft-node';
import type { PinoLogger } from 'nestjs-pino';
import { Readiness } from '../../common/readiness';
import type { ConsensusNode } from '../../storage/consensus/consensus-node';
import type { PeerNetwork } from '../../storage/consensus/peers/peer-network';
import { ForeignClusterGuard } from './foreign-cluster-guard';

const foreignPeer = { nodeId: 'node-2', clusterId: 'the-real-one' } as PeerIdentity;

/** A running node, plus a function that simulates a connection from another cluster. */
function aNode({ members = 1, projects = 0 } = {}) {
  const readiness = new Readiness();
  readiness.open();
  const errors: string[] = [];
  let connectForeignPeer: (peer: PeerIdentity) => void = () => undefined;
  const node = {
    isStarted: true,
    log: { status: () => ({ members: Array.from({ length: members }) }) },
    machine: { state: { of: () => ({ size: projects }) } },
  } as unknown as ConsensusNode;
  const network = {
    onForeignPeer: (listener: typeof connectForeignPeer) => (connectForeignPeer = listener),
  } as unknown as PeerNetwork;
  const logger = { error: (text: string) => errors.push(text) } as unknown as PinoLogger;
  new ForeignClusterGuard(node, network, readiness, logger).onModuleInit();
  return { readiness, errors, call: () => connectForeignPeer(foreignPeer) };
}

describe('ForeignClusterGuard', () => {
  beforeEach(() => jest.useFakeTimers());
  afterEach(() => jest.useRealTimers());

  it('stops serving if its own cluster is empty, logs the reason once, and resumes when the connections stop', () => {
    const { readiness, errors, call: connectForeignPeer } = aNode();
    for (let calls = 0; calls < 20; calls += 1) {
      connectForeignPeer();
      jest.advanceTimersByTime(2_000);
      expect(readiness.reason).toMatch(
        /^node-2 of cluster the-real-one is trying to reach this node, which has no data\. Mount/,
      );
    }
    expect(errors).toHaveLength(1);
    jest.advanceTimersByTime(10_000);
    expect(readiness.reason).toBeNull();
  });

  it.each([
    ['other nodes have joined it', { members: 3 }],
    ['it has projects', { projects: 1 }],
  ])('keeps serving when %s', (_, state) => {
    const { readiness, errors, call: connectForeignPeer } = aNode(state);
    connectForeignPeer();
    expect([readiness.reason, errors]).toEqual([null, []]);
  });
});
