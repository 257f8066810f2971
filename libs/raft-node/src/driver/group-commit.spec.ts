import { aCluster } from '../../test/a-cluster';
import { bytes } from '../../test/recording-consumer';

async function turns(): Promise<void> {
  for (let n = 0; n < 4; n += 1) await new Promise((resolve) => setImmediate(resolve));
}

describe('group commit on the leader', () => {
  it('batches proposals that arrive while a batch is in flight', async () => {
    const world = await aCluster(3);
    await world.waitUntilInSync();
    const leader = world.leader!;
    const { sent } = world.network;
    const before = sent.append!;
    const proposals = [leader.log.propose(bytes('first'))];
    for (let n = 0; n < 5; n += 1) {
      await turns();
      proposals.push(leader.log.propose(bytes(`${n}`)));
    }
    await turns();
    expect(sent.append! - before).toBe(2);
    await world.clock.settled(Promise.all(proposals));
    expect(leader.consumer.commands).toEqual(['first', '0', '1', '2', '3', '4']);
    expect(sent.append! - before).toBeLessThanOrEqual(6);
  });

  it('pipelines several batches on a slow network', async () => {
    const world = await aCluster(3);
    await world.waitUntilInSync();
    const leader = world.leader!;
    const { sent } = world.network;
    world.network.shouldDrop = (_from, _to, what) => what === 'append-response';
    const before = sent.append!;
    const first = leader.log.propose(bytes('first'));
    await turns();
    const second = leader.log.propose(bytes('second'));
    await world.clock.advance(5);
    expect(sent.append! - before).toBe(2);
    await world.clock.advance(20);
    expect(sent.append! - before).toBe(4);
    world.network.shouldDrop = () => false;
    await world.clock.settled(Promise.all([first, second]));
  });

  it("commits through the followers while the leader's disk is stalled", async () => {
    const world = await aCluster(3);
    const leader = world.leader!;
    const [follower] = world.followers();
    leader.fileSystem.beginStall();
    const own = leader.log.propose(bytes('on the leader'));
    await turns();
    const { index } = await world.clock.settled(follower!.log.propose(bytes('on a follower')), 200);
    expect(leader.log.status()).toMatchObject({ role: 'leader', commitIndex: index, appliedIndex: index - 2 });
    leader.fileSystem.endStall();
    await world.clock.settled(own);
  });

  it('piggybacks the commit index on the next entries when they follow immediately', async () => {
    const world = await aCluster(3);
    const { log } = world.leader!;
    const before = world.network.sent.append!;
    const oneByOne = async (): Promise<void> => {
      for (let n = 0; n < 20; n += 1) await log.propose(bytes(`${n}`));
    };
    await world.clock.settled(oneByOne());
    expect(world.network.sent.append! - before).toBeLessThanOrEqual(2 * 20 + 2);
  });

  it('sends the commit index promptly when no entries follow', async () => {
    const world = await aCluster(3);
    const { index } = await world.clock.settled(world.leader!.log.propose(bytes('the last')));
    const startedAt = world.clock.time;
    await world.clock.until('all have applied it', () =>
      world.nodes.every(({ consumer }) => consumer.appliedIndex === index),
    );
    expect(world.clock.time - startedAt).toBeLessThanOrEqual(5);
  });

  it('limits the data in flight to an unresponsive member to what its connection can buffer', async () => {
    const world = await aCluster(3);
    const leader = world.leader!;
    const silent = world.followers()[0]!.nodeId;
    let sent = 0;
    world.network.shouldDrop = (from, to, what) => {
      if (to === silent && what === 'append') sent += 1;
      return from === silent && what === 'append-response';
    };
    for (let n = 0; n < 20; n += 1) await world.clock.settled(leader.log.propose(Buffer.alloc(1 << 20)));
    // The limit allows eight appends with entries, plus as many with only the commit index. Without it, 40 are sent.
    expect(sent).toBeGreaterThanOrEqual(8);
    expect(sent).toBeLessThan(20);
  });

  it('catches a member up in chunks, so that other work runs in between', async () => {
    const world = await aCluster(3);
    const leader = world.leader!;
    const [isolated] = world.followers();
    world.network.isolate(isolated!.nodeId);
    for (let n = 0; n < 20; n += 1) {
      await world.clock.settled(
        Promise.all(Array.from({ length: 10 }, () => leader.log.propose(Buffer.alloc(8 << 10)))),
      );
    }
    let sent = 0;
    world.network.shouldDrop = (_from, to, what) => {
      if (to === isolated!.nodeId && what === 'append') sent += 1;
      return false;
    };
    world.network.heal();
    await world.waitUntilInSync();
    expect(sent).toBeGreaterThanOrEqual(7);
  });
});

describe('proposal forwarding on a follower', () => {
  it('batches proposals that arrive while a request is in flight', async () => {
    const world = await aCluster(3);
    await world.waitUntilInSync();
    const [follower] = world.followers();
    const { sent } = world.network;
    const before = sent.propose ?? 0;
    const proposals: Promise<unknown>[] = [];
    for (let n = 0; n < 5; n += 1) {
      proposals.push(follower!.log.propose(bytes(`${n}`)));
      await turns();
    }
    expect(sent.propose! - before).toBe(1);
    await world.clock.settled(Promise.all(proposals));
    expect(sent.propose! - before).toBe(2);
    expect(follower!.consumer.commands).toEqual(['0', '1', '2', '3', '4']);
  });

  it('does not block on a request that gets no response', async () => {
    const world = await aCluster(3);
    await world.waitUntilInSync();
    const [follower] = world.followers();
    let dropped = 0;
    world.network.shouldDrop = (_from, _to, what) => what === 'propose' && (dropped += 1) === 1;
    const lost = follower!.log.propose(bytes('lost in transit'));
    await turns();
    await world.clock.settled(follower!.log.propose(bytes('next')), 100);
    await world.clock.settled(lost);
    expect(follower!.consumer.commands).toEqual(['next', 'lost in transit']);
  });
});
