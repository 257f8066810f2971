import { configuration } from '@config-guardian/raft';
import type { Cluster, ClusterNode } from '../test/a-cluster';
import { aCluster, codeOf, timesApplied } from '../test/a-cluster';
import { bytes, RecordingConsumer } from '../test/recording-consumer';
import { LogMismatch } from './log-mismatch';
import type { LogError, Leadership } from './replicated-log';

async function isolateLeader(world: Cluster, one: ClusterNode): Promise<ClusterNode> {
  world.network.isolate(one.nodeId);
  await world.clock.until('another node is the leader', () => world.followers().length > 0 && world.leader !== one);
  return world.leader!;
}

describe('RaftLog with three nodes: proposals', () => {
  it("accepts proposals on every node and resolves with that node's result", async () => {
    const world = await aCluster(3);
    const proposed = await world.clock.settled(
      Promise.all(world.nodes.map(({ nodeId, log }) => log.propose(bytes(`from ${nodeId}`)))),
    );
    for (const [n, { consumer }] of world.nodes.entries()) {
      const own = consumer.entries.find(({ data }) => data !== null && String(data) === `from n${n + 1}`);
      expect(proposed[n]).toEqual({ index: own?.index, term: 1, result: `result ${own?.index}` });
    }
    await world.waitUntilInSync();
    const [one, ...others] = world.nodes.map(({ consumer }) => consumer.entries);
    for (const other of others) expect(other).toEqual(one);
  });

  it("forwards a follower's concurrent proposals in one request", async () => {
    const world = await aCluster(3);
    const [follower] = world.followers();
    const before = world.network.sent.propose ?? 0;
    await world.clock.settled(Promise.all(Array.from({ length: 200 }, (_, i) => follower!.log.propose(bytes(`${i}`)))));
    expect(world.network.sent.propose! - before).toBe(1);
    expect(follower!.consumer.commands).toEqual(Array.from({ length: 200 }, (_, i) => `${i}`));
  });

  it('settles every proposal once and loses none when the leader crashes with proposals in flight', async () => {
    const world = await aCluster(3, {}, 7);
    const leader = world.leader!;
    const outcomes: string[] = [];
    for (const node of world.followers()) {
      for (let i = 0; i < 50; i += 1) {
        const command = `${node.nodeId} ${i}`;
        void node.log.propose(bytes(command)).then(
          () => outcomes.push(command),
          (error: LogError) => outcomes.push(error.code),
        );
        if (i % 10 === 0) await world.clock.advance(1);
      }
    }
    await leader.crash('power');
    await world.clock.until('all are settled', () => outcomes.length === 100);
    expect(outcomes.filter((outcome) => !outcome.startsWith('n'))).toEqual([]);
    await leader.restart();
    await world.waitForLeader();
    await world.waitUntilInSync();
    for (const command of outcomes) expect(timesApplied(leader, command)).toBeGreaterThan(0);
    expect(leader.consumer.commands).toEqual(world.followers()[0]!.consumer.commands);
  });

  it('retries a proposal that a new leader has overwritten', async () => {
    const world = await aCluster(3);
    const old = world.leader!;
    world.network.isolate(old.nodeId);
    const proposal = old.log.propose(bytes('lost'));
    await world.clock.advance(20);
    expect(old.log.status().lastIndex).toBe(2);
    await world.clock.until('another node is the leader', () => world.leader !== old);
    world.network.heal();
    const { index, term } = await world.clock.settled(proposal);
    expect([index, term]).toEqual([3, 2]);
    await world.waitUntilInSync();
    for (const node of world.nodes) expect(timesApplied(node, 'lost')).toBe(1);
  });

  it('resends unacknowledged proposals to the new leader', async () => {
    const world = await aCluster(3);
    const old = world.leader!;
    const [follower] = world.followers();
    world.network.shouldDrop = (_from, to, what) => to === old.nodeId && what === 'propose';
    const proposal = follower!.log.propose(bytes('x'));
    await world.clock.advance(20);
    await isolateLeader(world, old);
    expect((await world.clock.settled(proposal)).term).toBe(2);
    expect(timesApplied(follower!, 'x')).toBe(1);
  });

  it('resolves with the first attempt if its response was lost, even though the retry is also in the log', async () => {
    const world = await aCluster(3);
    const [follower] = world.followers();
    let responses = 0;
    world.network.shouldDrop = (_from, to, what) => {
      if (what === 'propose:answer') responses += 1;
      return (what === 'propose:answer' && responses === 1) || (what === 'append' && to === follower!.nodeId);
    };
    const proposal = follower!.log.propose(bytes('twice'));
    await world.clock.advance(2_500);
    world.network.shouldDrop = () => false;
    const { index } = await world.clock.settled(proposal);
    await world.waitUntilInSync();
    expect(timesApplied(follower!, 'twice')).toBe(2);
    expect(follower!.consumer.entries.find(({ data }) => data !== null)?.index).toBe(index);
  });

  it('reports at the deadline whether nothing was written or the outcome is unknown', async () => {
    const world = await aCluster(3);
    const old = world.leader!;
    const [follower, other] = world.followers();
    world.network.isolate(old.nodeId);
    world.network.isolate(follower!.nodeId);
    const soon = (): { deadlineMs: number } => ({ deadlineMs: world.clock.time + 3_000 });
    const appended = codeOf(old.log.propose(bytes('appended'), soon()));
    await world.clock.until('the follower has no leader', () => follower!.log.status().leaderId === null);
    const leaderless = codeOf(follower!.log.propose(bytes('nobody leads'), soon()));
    const read = codeOf(other!.log.readIndex(soon()));
    await world.clock.advance(3_100);
    expect(await Promise.all([appended, leaderless, read])).toEqual(['outcome-unknown', 'no-leader', 'no-leader']);
    world.network.heal();
    await world.waitForLeader();
    world.network.shouldDrop = (_from, _to, what) => what === 'propose:answer';
    const pending = world.followers()[0]!.log.propose(bytes('asked'), { deadlineMs: world.clock.time + 500 });
    world.network.shouldDrop = (_from, _to, what) => what.startsWith('propose') || what === 'append';
    expect(await world.clock.settled(codeOf(pending))).toBe('outcome-unknown');
  });

  it("propagates the leader's overload to a proposing follower", async () => {
    const world = await aCluster(3, { limits: { maxUnappliedBytes: 5_000 } });
    const [follower] = world.followers();
    world.leader!.consumer.close();
    const proposals = Array.from({ length: 10 }, () => follower!.log.propose(Buffer.alloc(1_000)));
    await world.clock.advance(100);
    expect(await world.clock.settled(codeOf(follower!.log.propose(bytes('x'))))).toBe('overloaded');
    world.leader!.consumer.reopen();
    await world.clock.settled(Promise.all(proposals));
  });

  it('bounds the memory of a follower whose consumer is stalled, and lets it catch up', async () => {
    const world = await aCluster(3, { limits: { maxUnappliedBytes: 20_000 } });
    const [follower] = world.followers();
    follower!.consumer.close();
    for (let i = 0; i < 30; i += 1) {
      await world.clock.settled(world.leader!.log.propose(Buffer.alloc(3_000, `${i}`)));
    }
    await world.clock.advance(500);
    const { lastIndex, appliedIndex } = follower!.log.status();
    expect(lastIndex - appliedIndex).toBeLessThan(16);
    follower!.consumer.reopen();
    await world.waitUntilInSync();
    expect(world.network.sent.vote).toBe(2);
  });

  it("continues when a follower's disk fails, and halts that follower", async () => {
    const world = await aCluster(3);
    const [follower] = world.followers();
    follower!.disk.failNext('sync');
    await world.clock.settled(world.leader!.log.propose(bytes('a')));
    await world.clock.advance(50);
    expect(follower!.fatal).toHaveLength(1);
    expect(await codeOf(follower!.log.propose(bytes('b')))).toBe('stopped');
    await world.clock.settled(world.leader!.log.propose(bytes('c')));
  });

  it('halts a node whose disk is older than what it acknowledged, and says what to do', async () => {
    const world = await aCluster(3);
    const [follower] = world.followers();
    await world.clock.settled(world.leader!.log.propose(bytes('a')));
    await world.waitUntilInSync();
    await follower!.stop();
    for (const name of follower!.disk.list('/log')) follower!.disk.remove(`/log/${name}`);
    follower!.consumer = new RecordingConsumer(0);
    await follower!.start(configuration([]));
    await world.clock.until('the node has halted', () => follower!.fatal.length > 0);
    expect(follower!.fatal[0]).toBeInstanceOf(LogMismatch);
    expect(follower!.fatal[0]!.message).toMatch(/disk is an old copy.*remove n\d .*a new NODE_ID/);
    expect(await codeOf(follower!.log.propose(bytes('b')))).toBe('stopped');
    await world.clock.settled(world.leader!.log.propose(bytes('c')));
  });

  it('keeps every acknowledged write after all nodes lose power', async () => {
    const world = await aCluster(3, {}, 3);
    const proposals = Array.from({ length: 40 }, (_, i) => world.nodes[i % 3]!.log.propose(bytes(`${i}`)));
    await world.clock.settled(Promise.all(proposals));
    for (const node of world.nodes) await node.crash('power');
    for (const node of world.nodes) {
      node.consumer.entries = node.consumer.entries.slice(0, 10);
      node.consumer.appliedIndex = node.consumer.entries.length;
      await node.restart();
    }
    await world.waitForLeader();
    await world.waitUntilInSync();
    for (const { consumer } of world.nodes) expect(new Set(consumer.commands).size).toBe(40);
  });
});

describe('RaftLog with three nodes: reads', () => {
  it('returns a read index that covers every acknowledged write, on the leader and on followers', async () => {
    const world = await aCluster(3);
    const { index } = await world.clock.settled(world.leader!.log.propose(bytes('a')));
    for (const { log } of world.nodes) {
      expect(await world.clock.settled(log.readIndex())).toBeGreaterThanOrEqual(index);
    }
  });

  it('sends one request for all waiting reads', async () => {
    const world = await aCluster(3);
    const [follower] = world.followers();
    const before = world.network.sent['read-index'] ?? 0;
    await world.clock.settled(Promise.all(Array.from({ length: 50 }, () => follower!.log.readIndex())));
    expect(world.network.sent['read-index']! - before).toBe(1);
  });

  it('does not resolve on a partitioned leader until the partition heals', async () => {
    const world = await aCluster(3);
    const old = world.leader!;
    world.network.isolate(old.nodeId);
    const read = old.log.readIndex({ deadlineMs: world.clock.time + 20_000 });
    await world.clock.until('another node is the leader', () => world.leader !== old);
    const { index } = await world.clock.settled(world.leader!.log.propose(bytes('newer')));
    world.network.heal();
    expect(await world.clock.settled(read)).toBeGreaterThanOrEqual(index);
  });

  it('rejects at the deadline', async () => {
    const world = await aCluster(3);
    const old = world.leader!;
    world.network.isolate(old.nodeId);
    const pending = codeOf(old.log.readIndex({ deadlineMs: world.clock.time + 200 }));
    await world.clock.advance(250);
    expect(await pending).toBe('no-leader');
  });
});

describe('RaftLog with three nodes: leadership', () => {
  it('transfers from any node to the specified node, or to the most up-to-date one', async () => {
    const world = await aCluster(3);
    const [one, other] = world.followers();
    const changes: Leadership[] = [];
    one!.log.onLeadership((now) => changes.push(now));
    await world.clock.settled(other!.log.transferLeadership(one!.nodeId));
    expect(one!.leads).toBe(true);
    expect(changes.at(-1)).toEqual({ leads: true, leaderId: one!.nodeId, term: 2 });
    await world.clock.settled(one!.log.transferLeadership(null));
    await world.waitForLeader();
    expect(one!.leads).toBe(false);
    const error = await world.clock.settled(other!.log.transferLeadership('n9').catch((error: LogError) => error));
    expect(error).toMatchObject({ code: 'refused', reason: 'not-a-voter' });
  });

  it('transfers before a node stops, without failing any proposal', async () => {
    const world = await aCluster(3);
    const leader = world.leader!;
    const followers = world.followers();
    const proposals = world.nodes.map(({ log }) => codeOf(log.propose(bytes('before'))));
    const stopping = leader.stop();
    const during = followers.map(({ log }) => codeOf(log.propose(bytes('during'))));
    const from = world.clock.time;
    await stopping;
    expect(world.clock.time - from).toBeLessThan(300);
    await world.clock.settled(Promise.all([...proposals, ...during]));
    expect(await Promise.all([...proposals, ...during])).toEqual(Array.from({ length: 5 }, () => 'resolved'));
    expect(await codeOf(leader.log.propose(bytes('x')))).toBe('stopped');
  });

  it("transfers when the leader's wall clock jumps, before any entry gets that time", async () => {
    const world = await aCluster(3);
    const leader = world.leader!;
    leader.wallOffset = 3_600_000;
    const proposals = world.nodes.map(({ log }) => log.propose(bytes('x')));
    await world.clock.settled(Promise.all(proposals));
    expect(leader.leads).toBe(false);
    expect(leader.warnings[0]).toMatch(/jumped by 3600000 ms\. Transferring leadership/);
    for (const at of leader.consumer.times) expect(at).toBeLessThan(1_700_000_000_000 + world.clock.time + 1);
    leader.wallOffset += 1_000;
    await world.clock.advance(100);
    expect(leader.warnings).toHaveLength(1);
  });

  it('stays with a leader whose clock jumped if no other node can take over', async () => {
    const world = await aCluster(3, { timing: { electionMs: 300, heartbeatMs: 50 } });
    const leader = world.leader!;
    world.network.shouldDrop = (_from, _to, what) => what === 'timeout-now';
    leader.wallOffset = -10_000;
    const proposal = leader.log.propose(bytes('x'));
    await world.clock.settled(proposal);
    expect(leader.leads).toBe(true);
    expect(leader.warnings).toEqual([
      expect.stringMatching(/jumped by -10000/),
      expect.stringMatching(/No other node took over/),
    ]);
  });
});
