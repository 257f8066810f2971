import { aCluster } from '../test/test-cluster';
import { bytes } from '../test/recording-consumer';

describe('RaftLog with three nodes: status', () => {
  it('counts an election as a takeover, but not a leadership transfer', async () => {
    const cluster = await aCluster(3);
    const takeovers = () => cluster.nodes.reduce((sum, { log }) => sum + log.status().takeovers, 0);
    expect(takeovers()).toBe(1);
    await cluster.clock.settled(cluster.leader!.log.transferLeadership(cluster.followers()[0]!.nodeId));
    await cluster.waitForLeader();
    expect(takeovers()).toBe(1);
    const lost = cluster.leader!;
    cluster.network.isolate(lost.nodeId);
    await cluster.clock.until(
      'another node is the leader',
      () => cluster.leader !== undefined && cluster.leader !== lost,
    );
    expect(takeovers()).toBe(2);
  });

  it('reports a down member as missing only the entries since the leadership transfer', async () => {
    const cluster = await aCluster(3);
    const [down, next] = cluster.followers();
    for (let n = 0; n < 20; n += 1) await cluster.clock.settled(cluster.leader!.log.propose(bytes(`before ${n}`)));
    await cluster.waitUntilInSync();
    cluster.network.isolate(down!.nodeId);
    await cluster.clock.settled(cluster.leader!.log.transferLeadership(next!.nodeId));
    for (let n = 0; n < 5; n += 1) await cluster.clock.settled(next!.log.propose(bytes(`after ${n}`)));
    const missing = () =>
      Object.fromEntries(next!.log.status().members.map(({ nodeId, missingEntries }) => [nodeId, missingEntries]));
    // The new leader's no-op entry counts too.
    expect(missing()[down!.nodeId]).toBe(6);
    cluster.network.heal();
    await cluster.clock.until('the member has caught up', () => missing()[down!.nodeId] === 0);
  });
});
