import { configuration } from '@config-guardian/raft';
import { bytes, RecordingConsumer } from './recording-consumer';
import {
  aClusterWithLaggard,
  closeClusters,
  snapshotFiles,
  snapshotsOf,
  untilCaughtUp,
  withSnapshots,
  write,
} from './snapshot-cluster';
import { type Cluster, type ClusterNode, codeOf } from './test-cluster';

afterEach(closeClusters);

describe('a member that lost its database after its log was compacted', () => {
  async function aClusterWithLostDatabase(): Promise<{ cluster: Cluster; lost: ClusterNode }> {
    const { cluster, laggard } = await aClusterWithLaggard();
    await laggard.restart();
    await untilCaughtUp(cluster, laggard);
    await laggard.crash();
    laggard.consumer = new RecordingConsumer();
    withSnapshots(laggard);
    return { cluster, lost: laggard };
  }

  it('rebuilds it from a snapshot, and votes again', async () => {
    const { cluster, lost } = await aClusterWithLostDatabase();
    await write(cluster, 20);
    await lost.restart();
    await untilCaughtUp(cluster, lost);
    expect([snapshotFiles(lost), lost.fatalErrors]).toEqual([[], []]);
    await cluster.leader!.crash();
    await cluster.clock.settled(lost.log.propose(bytes('with a quorum that needs this member')));
  });

  it('keeps the entries that it acknowledged after the snapshot', async () => {
    const { cluster, laggard: lost } = await aClusterWithLaggard();
    await lost.restart();
    await untilCaughtUp(cluster, lost);
    // The leader still has the snapshot at index 42, and offers it again.
    await cluster.clock.settled(lost.log.propose(bytes('acknowledged')));
    await lost.crash();
    lost.consumer = new RecordingConsumer();
    const snapshots = withSnapshots(lost);
    cluster.network.shouldDrop = (_from, to, kind) => to === lost.nodeId && kind === 'append';
    await lost.restart();
    expect(snapshots.installs).toEqual([{ index: 42, term: 1 }]);
    expect(lost.log.status().lastIndex).toBe(43);
  });

  it('rebuilds it from the only other running member, which has no quorum without it', async () => {
    const { cluster, lost } = await aClusterWithLostDatabase();
    await cluster.leader!.crash();
    await lost.restart();
    await cluster.clock.settled(lost.log.propose(bytes('after the rebuild')));
    expect(lost.consumer.commands).toHaveLength(42);
  });

  it('stores the term of a snapshot from a later leader before it installs the snapshot', async () => {
    const { cluster, lost } = await aClusterWithLostDatabase();
    const successor = cluster.followers().find((node) => node !== lost)!;
    await cluster.clock.settled(cluster.leader!.log.transferLeadership(successor.nodeId));
    await write(cluster, 20);
    const snapshots = snapshotsOf.get(lost)!;
    snapshots.afterInstall = () => Promise.reject(new Error('crashed'));
    await expect(lost.restart()).rejects.toThrow('crashed');
    await lost.crash('power');
    await lost.open(configuration([]));
    expect(lost.log.status().term).toBe(2);
    await lost.crash();
    await lost.restart();
    await untilCaughtUp(cluster, lost);
    expect(snapshots.installs).toHaveLength(1);
  });

  it('starts over after a crash before the database had the snapshot', async () => {
    const { cluster, lost } = await aClusterWithLostDatabase();
    const snapshots = snapshotsOf.get(lost)!;
    snapshots.beforeInstall = () => Promise.reject(new Error('crashed'));
    await expect(lost.restart()).rejects.toThrow('crashed');
    await lost.crash('power');
    snapshots.beforeInstall = () => Promise.resolve();
    await lost.restart();
    await untilCaughtUp(cluster, lost);
  });

  it('refuses to start if no other member is running, and says what to do', async () => {
    const { cluster, lost } = await aClusterWithLostDatabase();
    for (const node of cluster.nodes) if (node !== lost) await node.crash();
    await expect(lost.restart()).rejects.toThrow(/no other node is running.*restore a backup/);
  });

  it('can be stopped while it waits', async () => {
    const { cluster, lost } = await aClusterWithLostDatabase();
    await lost.open(configuration([]));
    const outcome = codeOf(lost.log.start(lost.consumer));
    await lost.stop();
    expect(await cluster.clock.settled(outcome, 1_000)).toBe('stopped');
  });
});
