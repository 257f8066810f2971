import { configuration } from '@config-guardian/raft';
import { bytes, RecordingConsumer } from '../test/recording-consumer';
import { aCluster, aNode, type ClusterNode } from '../test/test-cluster';
import { DEFAULT_LIMITS } from './driver/limits';

const marked = 'must-not-survive';
const purgeMs = DEFAULT_LIMITS.purgeDelayMs + 500;

function hasMarkedValue({ disk }: ClusterNode): boolean {
  return disk
    .list('/log')
    .map((name) => disk.open(`/log/${name}`))
    .some((file) => file.readAt(0, file.size).includes(marked));
}

describe('purging the log', () => {
  it('deletes the entries of a quiet cluster, which then survives a power loss and elects a leader', async () => {
    const cluster = await aCluster(3);
    const { index } = await cluster.clock.settled(cluster.leader!.log.propose(bytes(marked)));
    await cluster.waitUntilInSync();
    for (const { log } of cluster.nodes) {
      log.release(index);
      log.purge(index);
    }
    await cluster.clock.advance(DEFAULT_LIMITS.purgeDelayMs / 2);
    expect(cluster.nodes.map(hasMarkedValue)).toEqual([true, true, true]);
    await cluster.clock.advance(purgeMs);
    for (const node of cluster.nodes) await node.crash('power');
    expect(cluster.nodes.map(hasMarkedValue)).toEqual([false, false, false]);

    for (const node of cluster.nodes) await node.restart();
    await cluster.clock.settled((await cluster.waitForLeader()).log.propose(bytes('next')));
    await cluster.waitUntilInSync();
    for (const { consumer } of cluster.nodes) expect(consumer.commands).toEqual([marked, 'next']);
  });

  it('waits until the database has every entry that shares a file with the purged ones', async () => {
    const node = await aNode();
    const { index } = await node.log.propose(bytes(marked));
    const later = await node.log.propose(bytes('later'));
    node.log.release(index);
    node.log.purge(index);
    await node.world.clock.advance(purgeMs);
    expect([hasMarkedValue(node), node.log.status().firstIndex]).toEqual([true, 1]);

    await node.log.propose(bytes('kept'));
    node.log.release(later.index);
    await node.world.clock.advance(100);
    expect([hasMarkedValue(node), node.log.status().firstIndex]).toEqual([false, later.index + 1]);
  });

  it('resumes if it is requested before the log starts, and deletes nothing more when repeated', async () => {
    const node = await aNode();
    const { index } = await node.log.propose(bytes(marked));
    node.log.release(index);
    node.log.purge(index);
    await node.world.clock.advance(100);
    for (let restarts = 0; restarts < 2; restarts += 1) {
      await node.crash('power');
      node.consumer = new RecordingConsumer(node.consumer.appliedIndex, node.consumer.membership);
      await node.open(configuration([]));
      node.log.release(node.consumer.appliedIndex);
      node.log.purge(index);
      await node.world.clock.settled(node.log.start(node.consumer));
      await node.world.clock.advance(purgeMs);
      expect([hasMarkedValue(node), node.log.status().firstIndex]).toEqual([false, index + 1]);
    }
  });
});
