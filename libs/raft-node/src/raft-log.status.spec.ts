import { aCluster } from '../test/a-cluster';
import { bytes } from '../test/recording-consumer';

describe('RaftLog with three nodes: status', () => {
  it('counts an election as a takeover, but not a leadership transfer', async () => {
    const world = await aCluster(3);
    const takeovers = () => world.nodes.reduce((sum, { log }) => sum + log.status().takeovers, 0);
    expect(takeovers()).toBe(1);
    await world.clock.settled(world.leader!.log.transferLeadership(world.followers()[0]!.nodeId));
    await world.waitForLeader();
    expect(takeovers()).toBe(1);
    const lost = world.leader!;
    world.network.isolate(lost.nodeId);
    await world.clock.until('another node is the leader', () => world.leader !== undefined && world.leader !== lost);
    expect(takeovers()).toBe(2);
  });

  it('reports a down member as missing only the entries since the leadership transfer', async () => {
    const world = await aCluster(3);
    const [down, next] = world.followers();
    for (let n = 0; n < 20; n += 1) await world.clock.settled(world.leader!.log.propose(bytes(`before ${n}`)));
    await world.waitUntilInSync();
    world.network.isolate(down!.nodeId);
    await world.clock.settled(world.leader!.log.transferLeadership(next!.nodeId));
    for (let n = 0; n < 5; n += 1) await world.clock.settled(next!.log.propose(bytes(`after ${n}`)));
    const missing = () =>
      Object.fromEntries(next!.log.status().members.map(({ nodeId, missingEntries }) => [nodeId, missingEntries]));
    // The new leader's no-op entry counts too.
    expect(missing()[down!.nodeId]).toBe(6);
    world.network.heal();
    await world.clock.until('the member has caught up', () => missing()[down!.nodeId] === 0);
  });
});
