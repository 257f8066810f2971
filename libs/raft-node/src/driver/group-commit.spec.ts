import { aCluster } from '../../test/test-cluster';
import { bytes } from '../../test/recording-consumer';

async function waitSeveralTurns(): Promise<void> {
  for (let n = 0; n < 4; n += 1) await new Promise((resolve) => setImmediate(resolve));
}

describe('group commit on the leader', () => {
  it('batches proposals that arrive while a batch is in flight', async () => {
    const cluster = await aCluster(3);
    await cluster.waitUntilInSync();
    const leader = cluster.leader!;
    const { sent } = cluster.network;
    const before = sent.append!;
    const proposals = [leader.log.propose(bytes('first'))];
    for (let n = 0; n < 5; n += 1) {
      await waitSeveralTurns();
      proposals.push(leader.log.propose(bytes(`${n}`)));
    }
    await waitSeveralTurns();
    expect(sent.append! - before).toBe(2);
    await cluster.clock.settled(Promise.all(proposals));
    expect(leader.consumer.commands).toEqual(['first', '0', '1', '2', '3', '4']);
    expect(sent.append! - before).toBeLessThanOrEqual(6);
  });

  it('pipelines several batches on a slow network', async () => {
    const cluster = await aCluster(3);
    await cluster.waitUntilInSync();
    const leader = cluster.leader!;
    const { sent } = cluster.network;
    cluster.network.shouldDrop = (_from, _to, kind) => kind === 'append-response';
    const before = sent.append!;
    const first = leader.log.propose(bytes('first'));
    await waitSeveralTurns();
    const second = leader.log.propose(bytes('second'));
    await cluster.clock.advance(5);
    expect(sent.append! - before).toBe(2);
    await cluster.clock.advance(20);
    expect(sent.append! - before).toBe(4);
    cluster.network.shouldDrop = () => false;
    await cluster.clock.settled(Promise.all([first, second]));
  });

  it("commits through the followers while the leader's disk is stalled", async () => {
    const cluster = await aCluster(3);
    const leader = cluster.leader!;
    const [follower] = cluster.followers();
    leader.fileSystem.beginStall();
    const leaderProposal = leader.log.propose(bytes('on the leader'));
    await waitSeveralTurns();
    const { index } = await cluster.clock.settled(follower!.log.propose(bytes('on a follower')), 200);
    expect(leader.log.status()).toMatchObject({ role: 'leader', commitIndex: index, appliedIndex: index - 2 });
    leader.fileSystem.endStall();
    await cluster.clock.settled(leaderProposal);
  });

  it('piggybacks the commit index on the next entries when they follow immediately', async () => {
    const cluster = await aCluster(3);
    const { log } = cluster.leader!;
    const before = cluster.network.sent.append!;
    const oneByOne = async (): Promise<void> => {
      for (let n = 0; n < 20; n += 1) await log.propose(bytes(`${n}`));
    };
    await cluster.clock.settled(oneByOne());
    expect(cluster.network.sent.append! - before).toBeLessThanOrEqual(2 * 20 + 2);
  });

  it('sends the commit index promptly when no entries follow', async () => {
    const cluster = await aCluster(3);
    const { index } = await cluster.clock.settled(cluster.leader!.log.propose(bytes('the last')));
    const startedAt = cluster.clock.time;
    await cluster.clock.until('all have applied it', () =>
      cluster.nodes.every(({ consumer }) => consumer.appliedIndex === index),
    );
    expect(cluster.clock.time - startedAt).toBeLessThanOrEqual(5);
  });

  it('limits the data in flight to an unresponsive member to what its connection can buffer', async () => {
    const cluster = await aCluster(3);
    const leader = cluster.leader!;
    const silentNodeId = cluster.followers()[0]!.nodeId;
    let sent = 0;
    cluster.network.shouldDrop = (from, to, kind) => {
      if (to === silentNodeId && kind === 'append') sent += 1;
      return from === silentNodeId && kind === 'append-response';
    };
    for (let n = 0; n < 12; n += 1) await cluster.clock.settled(leader.log.propose(Buffer.alloc(1 << 20)));
    // The limit allows eight appends with entries, plus as many with only the commit index. Without it, 24 are sent.
    expect(sent).toBeGreaterThanOrEqual(8);
    expect(sent).toBeLessThan(20);
  });

  it('catches a member up in chunks, so that other work runs in between', async () => {
    const cluster = await aCluster(3);
    const leader = cluster.leader!;
    const [isolated] = cluster.followers();
    cluster.network.isolate(isolated!.nodeId);
    for (let n = 0; n < 20; n += 1) {
      await cluster.clock.settled(
        Promise.all(Array.from({ length: 10 }, () => leader.log.propose(Buffer.alloc(8 << 10)))),
      );
    }
    let sent = 0;
    cluster.network.shouldDrop = (_from, to, kind) => {
      if (to === isolated!.nodeId && kind === 'append') sent += 1;
      return false;
    };
    cluster.network.heal();
    await cluster.waitUntilInSync();
    expect(sent).toBeGreaterThanOrEqual(7);
  });
});

describe('proposal forwarding on a follower', () => {
  it('batches proposals that arrive while a request is in flight', async () => {
    const cluster = await aCluster(3);
    await cluster.waitUntilInSync();
    const [follower] = cluster.followers();
    const { sent } = cluster.network;
    const before = sent.propose ?? 0;
    const proposals: Promise<unknown>[] = [];
    for (let n = 0; n < 5; n += 1) {
      proposals.push(follower!.log.propose(bytes(`${n}`)));
      await waitSeveralTurns();
    }
    expect(sent.propose! - before).toBe(1);
    await cluster.clock.settled(Promise.all(proposals));
    expect(sent.propose! - before).toBe(2);
    expect(follower!.consumer.commands).toEqual(['0', '1', '2', '3', '4']);
  });

  it('does not block on a request that gets no response', async () => {
    const cluster = await aCluster(3);
    await cluster.waitUntilInSync();
    const [follower] = cluster.followers();
    let dropped = 0;
    cluster.network.shouldDrop = (_from, _to, kind) => kind === 'propose' && (dropped += 1) === 1;
    const lost = follower!.log.propose(bytes('lost in transit'));
    await waitSeveralTurns();
    await cluster.clock.settled(follower!.log.propose(bytes('next')), 100);
    await cluster.clock.settled(lost);
    expect(follower!.consumer.commands).toEqual(['next', 'lost in transit']);
  });
});
