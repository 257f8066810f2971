import { configuration } from '@config-guardian/raft';
import { aCluster, type Cluster, type ClusterNode, codeOf, timesApplied } from '../test/test-cluster';
import { bytes, RecordingConsumer } from '../test/recording-consumer';
import { LogMismatch } from './log-mismatch';
import type { LogError, Leadership } from './replicated-log';

async function isolateLeader(cluster: Cluster, oldLeader: ClusterNode): Promise<ClusterNode> {
  cluster.network.isolate(oldLeader.nodeId);
  await cluster.clock.until(
    'another node is the leader',
    () => cluster.followers().length > 0 && cluster.leader !== oldLeader,
  );
  return cluster.leader!;
}

describe('RaftLog with three nodes: proposals', () => {
  it("accepts proposals on every node and resolves with that node's result", async () => {
    const cluster = await aCluster(3);
    const proposed = await cluster.clock.settled(
      Promise.all(cluster.nodes.map(({ nodeId, log }) => log.propose(bytes(`from ${nodeId}`)))),
    );
    for (const [n, { consumer }] of cluster.nodes.entries()) {
      const ownEntry = consumer.entries.find(({ data }) => data !== null && String(data) === `from n${n + 1}`);
      expect(proposed[n]).toEqual({ index: ownEntry?.index, term: 1, result: `result ${ownEntry?.index}` });
    }
    await cluster.waitUntilInSync();
    const [oldLeader, ...others] = cluster.nodes.map(({ consumer }) => consumer.entries);
    for (const other of others) expect(other).toEqual(oldLeader);
  });

  it("forwards a follower's concurrent proposals in one request", async () => {
    const cluster = await aCluster(3);
    const [follower] = cluster.followers();
    const before = cluster.network.sent.propose ?? 0;
    await cluster.clock.settled(
      Promise.all(Array.from({ length: 200 }, (_, i) => follower!.log.propose(bytes(`${i}`)))),
    );
    expect(cluster.network.sent.propose! - before).toBe(1);
    expect(follower!.consumer.commands).toEqual(Array.from({ length: 200 }, (_, i) => `${i}`));
  });

  it('settles every proposal once and loses none when the leader crashes with proposals in flight', async () => {
    const cluster = await aCluster(3, {}, 7);
    const leader = cluster.leader!;
    const outcomes: string[] = [];
    for (const node of cluster.followers()) {
      for (let i = 0; i < 50; i += 1) {
        const command = `${node.nodeId} ${i}`;
        void node.log.propose(bytes(command)).then(
          () => outcomes.push(command),
          (error: LogError) => outcomes.push(error.code),
        );
        if (i % 10 === 0) await cluster.clock.advance(1);
      }
    }
    await leader.crash('power');
    await cluster.clock.until('all are settled', () => outcomes.length === 100);
    expect(outcomes.filter((outcome) => !outcome.startsWith('n'))).toEqual([]);
    await leader.restart();
    await cluster.waitForLeader();
    await cluster.waitUntilInSync();
    for (const command of outcomes) expect(timesApplied(leader, command)).toBeGreaterThan(0);
    expect(leader.consumer.commands).toEqual(cluster.followers()[0]!.consumer.commands);
  });

  it('retries a proposal that a new leader has overwritten', async () => {
    const cluster = await aCluster(3);
    const old = cluster.leader!;
    cluster.network.isolate(old.nodeId);
    const proposal = old.log.propose(bytes('lost'));
    await cluster.clock.advance(20);
    expect(old.log.status().lastIndex).toBe(2);
    await cluster.clock.until('another node is the leader', () => cluster.leader !== old);
    cluster.network.heal();
    const { index, term } = await cluster.clock.settled(proposal);
    expect([index, term]).toEqual([3, 2]);
    await cluster.waitUntilInSync();
    for (const node of cluster.nodes) expect(timesApplied(node, 'lost')).toBe(1);
  });

  it('resends unacknowledged proposals to the new leader', async () => {
    const cluster = await aCluster(3);
    const old = cluster.leader!;
    const [follower] = cluster.followers();
    cluster.network.shouldDrop = (_from, to, kind) => to === old.nodeId && kind === 'propose';
    const proposal = follower!.log.propose(bytes('x'));
    await cluster.clock.advance(20);
    await isolateLeader(cluster, old);
    expect((await cluster.clock.settled(proposal)).term).toBe(2);
    expect(timesApplied(follower!, 'x')).toBe(1);
  });

  it('resolves with the first attempt if its response was lost, even though the retry is also in the log', async () => {
    const cluster = await aCluster(3);
    const [follower] = cluster.followers();
    let responses = 0;
    cluster.network.shouldDrop = (_from, to, kind) => {
      if (kind === 'propose:answer') responses += 1;
      return (kind === 'propose:answer' && responses === 1) || (kind === 'append' && to === follower!.nodeId);
    };
    const proposal = follower!.log.propose(bytes('twice'));
    await cluster.clock.advance(2_500);
    cluster.network.shouldDrop = () => false;
    const { index } = await cluster.clock.settled(proposal);
    await cluster.waitUntilInSync();
    expect(timesApplied(follower!, 'twice')).toBe(2);
    expect(follower!.consumer.entries.find(({ data }) => data !== null)?.index).toBe(index);
  });

  it('reports at the deadline whether nothing was written or the outcome is unknown', async () => {
    const cluster = await aCluster(3);
    const old = cluster.leader!;
    const [follower, other] = cluster.followers();
    cluster.network.isolate(old.nodeId);
    cluster.network.isolate(follower!.nodeId);
    const shortDeadline = (): { deadlineMs: number } => ({ deadlineMs: cluster.clock.time + 3_000 });
    const appended = codeOf(old.log.propose(bytes('appended'), shortDeadline()));
    await cluster.clock.until('the follower has no leader', () => follower!.log.status().leaderId === null);
    const leaderless = codeOf(follower!.log.propose(bytes('nobody leads'), shortDeadline()));
    const read = codeOf(other!.log.readIndex(shortDeadline()));
    await cluster.clock.advance(3_100);
    expect(await Promise.all([appended, leaderless, read])).toEqual(['outcome-unknown', 'no-leader', 'no-leader']);
    cluster.network.heal();
    await cluster.waitForLeader();
    cluster.network.shouldDrop = (_from, _to, kind) => kind === 'propose:answer';
    const pending = cluster.followers()[0]!.log.propose(bytes('asked'), { deadlineMs: cluster.clock.time + 500 });
    cluster.network.shouldDrop = (_from, _to, kind) => kind.startsWith('propose') || kind === 'append';
    expect(await cluster.clock.settled(codeOf(pending))).toBe('outcome-unknown');
  });

  it("propagates the leader's overload to a proposing follower", async () => {
    const cluster = await aCluster(3, { limits: { maxUnappliedBytes: 5_000 } });
    const [follower] = cluster.followers();
    cluster.leader!.consumer.pause();
    const proposals = Array.from({ length: 10 }, () => follower!.log.propose(Buffer.alloc(1_000)));
    await cluster.clock.advance(100);
    expect(await cluster.clock.settled(codeOf(follower!.log.propose(bytes('x'))))).toBe('overloaded');
    cluster.leader!.consumer.resume();
    await cluster.clock.settled(Promise.all(proposals));
  });

  it('bounds the memory of a follower whose consumer is stalled, and lets it catch up', async () => {
    const cluster = await aCluster(3, { limits: { maxUnappliedBytes: 20_000 } });
    const [follower] = cluster.followers();
    follower!.consumer.pause();
    for (let i = 0; i < 30; i += 1) {
      await cluster.clock.settled(cluster.leader!.log.propose(Buffer.alloc(3_000, `${i}`)));
    }
    await cluster.clock.advance(500);
    const { lastIndex, appliedIndex } = follower!.log.status();
    expect(lastIndex - appliedIndex).toBeLessThan(16);
    follower!.consumer.resume();
    await cluster.waitUntilInSync();
    expect(cluster.network.sent.vote).toBe(2);
  });

  it("continues when a follower's disk fails, and halts that follower", async () => {
    const cluster = await aCluster(3);
    const [follower] = cluster.followers();
    follower!.disk.failNext('sync');
    await cluster.clock.settled(cluster.leader!.log.propose(bytes('a')));
    await cluster.clock.advance(50);
    expect(follower!.fatalErrors).toHaveLength(1);
    expect(await codeOf(follower!.log.propose(bytes('b')))).toBe('stopped');
    await cluster.clock.settled(cluster.leader!.log.propose(bytes('c')));
  });

  it('halts a node whose disk is older than what it acknowledged, and says what to do', async () => {
    const cluster = await aCluster(3);
    const [follower] = cluster.followers();
    await cluster.clock.settled(cluster.leader!.log.propose(bytes('a')));
    await cluster.waitUntilInSync();
    await follower!.stop();
    for (const name of follower!.disk.list('/log')) follower!.disk.remove(`/log/${name}`);
    follower!.consumer = new RecordingConsumer(0);
    await follower!.start(configuration([]));
    await cluster.clock.until('the node has halted', () => follower!.fatalErrors.length > 0);
    expect(follower!.fatalErrors[0]).toBeInstanceOf(LogMismatch);
    expect(follower!.fatalErrors[0]!.message).toMatch(/disk is an old copy.*remove n\d .*a new NODE_ID/);
    expect(await codeOf(follower!.log.propose(bytes('b')))).toBe('stopped');
    await cluster.clock.settled(cluster.leader!.log.propose(bytes('c')));
  });

  it('keeps every acknowledged write after all nodes lose power', async () => {
    const cluster = await aCluster(3, {}, 3);
    const proposals = Array.from({ length: 40 }, (_, i) => cluster.nodes[i % 3]!.log.propose(bytes(`${i}`)));
    await cluster.clock.settled(Promise.all(proposals));
    for (const node of cluster.nodes) await node.crash('power');
    for (const node of cluster.nodes) {
      node.consumer.entries = node.consumer.entries.slice(0, 10);
      node.consumer.appliedIndex = node.consumer.entries.length;
      await node.restart();
    }
    await cluster.waitForLeader();
    await cluster.waitUntilInSync();
    for (const { consumer } of cluster.nodes) expect(new Set(consumer.commands).size).toBe(40);
  });
});

describe('RaftLog with three nodes: reads', () => {
  it('returns a read index that covers every acknowledged write, on the leader and on followers', async () => {
    const cluster = await aCluster(3);
    const { index } = await cluster.clock.settled(cluster.leader!.log.propose(bytes('a')));
    for (const { log } of cluster.nodes) {
      expect(await cluster.clock.settled(log.readIndex())).toBeGreaterThanOrEqual(index);
    }
  });

  it('sends one request for all waiting reads', async () => {
    const cluster = await aCluster(3);
    const [follower] = cluster.followers();
    const before = cluster.network.sent['read-index'] ?? 0;
    await cluster.clock.settled(Promise.all(Array.from({ length: 50 }, () => follower!.log.readIndex())));
    expect(cluster.network.sent['read-index']! - before).toBe(1);
  });

  it('does not resolve on a partitioned leader until the partition heals', async () => {
    const cluster = await aCluster(3);
    const old = cluster.leader!;
    cluster.network.isolate(old.nodeId);
    const read = old.log.readIndex({ deadlineMs: cluster.clock.time + 20_000 });
    await cluster.clock.until('another node is the leader', () => cluster.leader !== old);
    const { index } = await cluster.clock.settled(cluster.leader!.log.propose(bytes('newer')));
    cluster.network.heal();
    expect(await cluster.clock.settled(read)).toBeGreaterThanOrEqual(index);
  });

  it('rejects at the deadline', async () => {
    const cluster = await aCluster(3);
    const old = cluster.leader!;
    cluster.network.isolate(old.nodeId);
    const pending = codeOf(old.log.readIndex({ deadlineMs: cluster.clock.time + 200 }));
    await cluster.clock.advance(250);
    expect(await pending).toBe('no-leader');
  });
});

describe('RaftLog with three nodes: leadership', () => {
  it('transfers from any node to the specified node, or to the most up-to-date one', async () => {
    const cluster = await aCluster(3);
    const [oldLeader, other] = cluster.followers();
    const changes: Leadership[] = [];
    oldLeader!.log.onLeadership((leadership) => changes.push(leadership));
    await cluster.clock.settled(other!.log.transferLeadership(oldLeader!.nodeId));
    expect(oldLeader!.leads).toBe(true);
    expect(changes.at(-1)).toEqual({ leads: true, leaderId: oldLeader!.nodeId, term: 2 });
    await cluster.clock.settled(oldLeader!.log.transferLeadership(null));
    await cluster.waitForLeader();
    expect(oldLeader!.leads).toBe(false);
    const error = await cluster.clock.settled(other!.log.transferLeadership('n9').catch((error: LogError) => error));
    expect(error).toMatchObject({ code: 'refused', reason: 'not-a-voter' });
  });

  it('transfers before a node stops, without failing any proposal', async () => {
    const cluster = await aCluster(3);
    const leader = cluster.leader!;
    const followers = cluster.followers();
    const proposals = cluster.nodes.map(({ log }) => codeOf(log.propose(bytes('before'))));
    const stopping = leader.stop();
    const during = followers.map(({ log }) => codeOf(log.propose(bytes('during'))));
    const from = cluster.clock.time;
    await stopping;
    expect(cluster.clock.time - from).toBeLessThan(300);
    await cluster.clock.settled(Promise.all([...proposals, ...during]));
    expect(await Promise.all([...proposals, ...during])).toEqual(Array.from({ length: 5 }, () => 'resolved'));
    expect(await codeOf(leader.log.propose(bytes('x')))).toBe('stopped');
  });

  it("transfers when the leader's wall clock jumps, before any entry gets that time", async () => {
    const cluster = await aCluster(3);
    const leader = cluster.leader!;
    leader.wallOffsetMs = 3_600_000;
    const proposals = cluster.nodes.map(({ log }) => log.propose(bytes('x')));
    await cluster.clock.settled(Promise.all(proposals));
    expect(leader.leads).toBe(false);
    expect(leader.warnings[0]).toMatch(/jumped by 3600000 ms\. Transferring leadership/);
    for (const at of leader.consumer.times) expect(at).toBeLessThan(1_700_000_000_000 + cluster.clock.time + 1);
    leader.wallOffsetMs += 1_000;
    await cluster.clock.advance(100);
    expect(leader.warnings).toHaveLength(1);
  });

  it('stays with a leader whose clock jumped if no other node can take over', async () => {
    const cluster = await aCluster(3, { timing: { electionMs: 300, heartbeatMs: 50 } });
    const leader = cluster.leader!;
    cluster.network.shouldDrop = (_from, _to, kind) => kind === 'timeout-now';
    leader.wallOffsetMs = -10_000;
    const proposal = leader.log.propose(bytes('x'));
    await cluster.clock.settled(proposal);
    expect(leader.leads).toBe(true);
    expect(leader.warnings).toEqual([
      expect.stringMatching(/jumped by -10000/),
      expect.stringMatching(/No other node took over/),
    ]);
  });
});
