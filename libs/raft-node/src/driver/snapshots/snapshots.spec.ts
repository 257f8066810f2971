import { configuration } from '@config-guardian/raft';
import { rmSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { bytes } from '../../../test/recording-consumer';
import {
  aClusterWithLaggard,
  aClusterWithSnapshots,
  closeClusters,
  snapshotFiles,
  snapshotsOf,
  untilCaughtUp,
  write,
} from '../../../test/snapshot-cluster';
import { encodeManifest } from './manifest';

afterEach(closeClusters);

describe('a member that needs compacted entries', () => {
  it('downloads a snapshot, installs it, and continues from the log', async () => {
    const { cluster, laggard, snapshots } = await aClusterWithLaggard();
    expect(cluster.leader!.log.status().firstIndex).toBeGreaterThan(30);
    await laggard.restart();
    await untilCaughtUp(cluster, laggard);
    expect(snapshots.installs).toEqual([{ index: 42, term: 1 }]);
    await write(cluster, 3);
    await cluster.clock.settled(laggard.log.propose(bytes('from the laggard')));
    await untilCaughtUp(cluster, laggard);
    await cluster.clock.until('the downloaded files are deleted', () => snapshotFiles(laggard).length === 0);
    await cluster.clock.until(
      'the leader deletes the unused snapshot',
      () => snapshotFiles(cluster.leader!).length === 0,
      200_000,
    );
    await laggard.crash('power');
    await laggard.restart();
    await untilCaughtUp(cluster, laggard);
    expect(snapshots.installs).toHaveLength(1);
  });

  it('downloads only the history that its database lacks, part by part', async () => {
    const { cluster, laggard } = await aClusterWithLaggard();
    await laggard.restart();
    await untilCaughtUp(cluster, laggard);
    const { historyRequests } = snapshotsOf.get(cluster.leader!)!;
    expect(historyRequests[0]).toBeNull();
    expect(historyRequests).toHaveLength(8);
  });

  it('resumes after lost requests without reading anything twice', async () => {
    const { cluster, laggard, snapshots } = await aClusterWithLaggard();
    let requests = 0;
    cluster.network.shouldDrop = (_from, _to, kind) => kind.startsWith('snapshot/') && (requests += 1) % 7 === 0;
    await laggard.restart();
    await untilCaughtUp(cluster, laggard);
    expect(snapshots.installs).toHaveLength(1);
    expect(new Set(snapshotsOf.get(cluster.leader!)!.historyRequests).size).toBe(8);
  });

  it('resumes the download after a restart', async () => {
    const { cluster, laggard, snapshots } = await aClusterWithLaggard();
    let parts = 0;
    cluster.network.shouldDrop = (_from, _to, kind) => kind === 'snapshot/history:answer' && (parts += 1) > 3;
    await laggard.restart();
    await cluster.clock.until('part of the history has arrived', () => parts > 3, 60_000);
    await laggard.crash();
    cluster.network.shouldDrop = () => false;
    const leader = snapshotsOf.get(cluster.leader!)!;
    const [snapshotsTaken, before, chunks] = [
      leader.snapshotsTaken,
      leader.historyRequests.length,
      cluster.network.sent['snapshot/chunk'],
    ];
    await laggard.restart();
    await untilCaughtUp(cluster, laggard);
    expect(leader.snapshotsTaken).toBe(snapshotsTaken);
    expect(leader.historyRequests[before]).not.toBeNull();
    expect(cluster.network.sent['snapshot/chunk']).toBe(chunks);
    expect(snapshots.installs).toHaveLength(1);
  });

  it('downloads a file again if its checksum does not match', async () => {
    const { cluster, laggard, snapshots } = await aClusterWithLaggard();
    let parts = 0;
    cluster.network.shouldDrop = (_from, _to, kind) => kind === 'snapshot/history:answer' && (parts += 1) > 1;
    await laggard.restart();
    await cluster.clock.until('part of the history has arrived', () => parts > 1, 60_000);
    await laggard.crash();
    cluster.network.shouldDrop = () => false;
    const [directory] = snapshotFiles(laggard).filter((name) => !name.endsWith('.json'));
    // Simulate a power loss: the file has the right length but the wrong content.
    truncateSync(join(laggard.snapshotsDirectory, directory!, 'ballast'), 10);
    truncateSync(join(laggard.snapshotsDirectory, directory!, 'ballast'), 1_000_000);
    await laggard.restart();
    await untilCaughtUp(cluster, laggard);
    expect(snapshots.installs).toHaveLength(1);
  });

  it("gets a new snapshot if the first one is corrupt on the leader's disk", async () => {
    const { cluster, laggard, snapshots } = await aClusterWithLaggard();
    const leader = cluster.leader!;
    cluster.network.shouldDrop = (_from, _to, kind) => kind === 'snapshot/chunk';
    await laggard.restart();
    await cluster.clock.until(
      'the download has started',
      () => (cluster.network.sent['snapshot/chunk'] ?? 0) > 0,
      60_000,
    );
    truncateSync(join(leader.snapshotsDirectory, snapshotFiles(leader)[0]!, 'ballast'), 10);
    cluster.network.shouldDrop = () => false;
    await untilCaughtUp(cluster, laggard);
    expect([snapshots.installs.length, snapshotsOf.get(leader)!.snapshotsTaken]).toEqual([1, 2]);
    expect(leader.warnings).toEqual([expect.stringMatching(/is corrupt on this node's disk/)]);
  });

  it('retries at most every five seconds if it cannot store the download', async () => {
    const { cluster, laggard, snapshots } = await aClusterWithLaggard();
    await laggard.restart();
    rmSync(laggard.snapshotsDirectory, { recursive: true });
    writeFileSync(laggard.snapshotsDirectory, 'in the way');
    await cluster.clock.until('the download has failed', () => laggard.warnings.length > 0, 60_000);
    await cluster.clock.advance(20_000);
    expect(laggard.warnings.length).toBeLessThanOrEqual(6);
    rmSync(laggard.snapshotsDirectory);
    await untilCaughtUp(cluster, laggard);
    expect(snapshots.installs).toHaveLength(1);
  });

  it('installs the snapshot only once its database accepts writes again', async () => {
    const { cluster, laggard, snapshots } = await aClusterWithLaggard();
    const restarted = laggard.restart();
    laggard.consumer.pause();
    await restarted;
    await cluster.clock.advance(100_000);
    expect([snapshots.installs, laggard.fatalErrors]).toEqual([[], []]);
    laggard.consumer.resume();
    await untilCaughtUp(cluster, laggard);
    expect([snapshots.installs.length, snapshotsOf.get(cluster.leader!)!.snapshotsTaken]).toEqual([1, 1]);
  });

  it("downloads the next leader's snapshot if the leader fails mid-transfer", async () => {
    const { cluster, laggard, snapshots } = await aClusterWithLaggard();
    const old = cluster.leader!;
    cluster.network.shouldDrop = (_from, _to, kind) => kind === 'snapshot/history';
    await laggard.restart();
    await cluster.clock.until(
      'the download has started',
      () => (cluster.network.sent['snapshot/history'] ?? 0) > 0,
      60_000,
    );
    await old.crash();
    cluster.network.shouldDrop = () => false;
    await cluster.clock.until(
      'another node is the leader',
      () => cluster.leader !== undefined && cluster.leader !== old,
      60_000,
    );
    await untilCaughtUp(cluster, laggard);
    expect(snapshots.installs).toHaveLength(1);
    expect(snapshotsOf.get(cluster.leader!)!.snapshotsTaken).toBe(1);
  });

  it('ignores a snapshot that its log has already passed', async () => {
    const { cluster, laggard, snapshots } = await aClusterWithLaggard();
    const leader = cluster.leader!;
    await laggard.restart();
    await untilCaughtUp(cluster, laggard);
    const stale = { index: 30, term: 1, configuration: configuration(['n1#a']) };
    const data = encodeManifest({ id: 'ab'.repeat(16), nodeId: leader.nodeId, files: [] });
    laggard.log.handlers.onMessage(
      { type: 'snapshot', from: leader.member, to: laggard.member, term: 1, snapshot: { ...stale, data } },
      leader.identity,
    );
    await cluster.clock.advance(200);
    await write(cluster, 2);
    await untilCaughtUp(cluster, laggard);
    expect(snapshots.installs).toHaveLength(1);
    expect(laggard.fatalErrors).toEqual([]);
  });

  it.each(['before', 'after'] as const)('recovers from a crash %s the database has the snapshot', async (timing) => {
    const { cluster, laggard, snapshots } = await aClusterWithLaggard();
    let hasStarted = false;
    const hang = async (): Promise<void> => {
      hasStarted = true;
      await new Promise(() => undefined);
    };
    if (timing === 'before') snapshots.beforeInstall = hang;
    else snapshots.afterInstall = hang;
    await laggard.restart();
    await cluster.clock.until('the installation has started', () => hasStarted, 60_000);
    await laggard.crash('power');
    snapshots.beforeInstall = snapshots.afterInstall = () => Promise.resolve();
    await laggard.open(configuration([]));
    expect(laggard.log.status().installingIndex).toBe(42);
    await cluster.clock.settled(laggard.log.stop());
    await laggard.restart();
    expect(laggard.log.status().firstIndex).toBe(timing === 'before' ? 1 : 43);
    await untilCaughtUp(cluster, laggard);
    expect(snapshots.installs).toHaveLength(1);
    expect(laggard.fatalErrors).toEqual([]);
  });

  it('catches up after the leader crashes while taking a snapshot', async () => {
    const { cluster, laggard } = await aClusterWithLaggard();
    const leader = cluster.leader!;
    const source = snapshotsOf.get(leader)!;
    let hasStarted = false;
    source.beforeTake = async () => {
      hasStarted = true;
      await new Promise(() => undefined);
    };
    await laggard.restart();
    await cluster.clock.until('the leader is taking a snapshot', () => hasStarted, 60_000);
    await leader.crash();
    source.beforeTake = () => Promise.resolve();
    await leader.restart();
    expect(snapshotFiles(leader)).toEqual([]);
    await cluster.clock.until('there is a leader', () => cluster.leader !== undefined, 60_000);
    await untilCaughtUp(cluster, laggard);
  });

  it('waits while the leader cannot take a snapshot, and the leader logs why', async () => {
    const { cluster, laggard } = await aClusterWithLaggard();
    const leader = cluster.leader!;
    const source = snapshotsOf.get(leader)!;
    source.beforeTake = () => Promise.reject(new Error('the database is unavailable'));
    await laggard.restart();
    await cluster.clock.until('the snapshot has failed', () => leader.warnings.length > 0, 60_000);
    expect(leader.warnings[0]).toBe('Failed to take a snapshot: the database is unavailable');
    source.beforeTake = () => Promise.resolve();
    await untilCaughtUp(cluster, laggard);
  });

  it('makes the leader retain the entries after the snapshot during the transfer', async () => {
    const { cluster, laggard, snapshots } = await aClusterWithLaggard();
    cluster.network.shouldDrop = (_from, _to, kind) => kind === 'snapshot/history';
    await laggard.restart();
    await cluster.clock.until(
      'the download has started',
      () => (cluster.network.sent['snapshot/history'] ?? 0) > 0,
      60_000,
    );
    const index = cluster.leader!.consumer.appliedIndex;
    await write(cluster, 30);
    expect(cluster.leader!.log.status().firstIndex).toBeLessThanOrEqual(index + 1);
    cluster.network.shouldDrop = () => false;
    await untilCaughtUp(cluster, laggard);
    expect(snapshots.installs).toEqual([{ index, term: 1 }]);
    await cluster.clock.advance(130_000);
    await write(cluster, 1);
    expect(cluster.leader!.log.status().firstIndex).toBeGreaterThan(index + 10);
  });

  it('resolves its own proposals whose entries are covered by the snapshot', async () => {
    const cluster = await aClusterWithSnapshots();
    for (const node of cluster.nodes) await node.stop();
    for (const node of cluster.nodes) await node.restart();
    await cluster.waitForLeader();
    const [laggard] = cluster.followers();
    cluster.network.shouldDrop = (_from, to, kind) => kind === 'append' && to === laggard!.nodeId;
    const proposal = laggard!.log.propose(bytes('mine'), { deadlineMs: cluster.clock.time + 100_000 });
    await cluster.clock.advance(100);
    await write(cluster, 40);
    await cluster.clock.advance(1_000);
    cluster.network.shouldDrop = () => false;
    await untilCaughtUp(cluster, laggard!);
    expect(await cluster.clock.settled(proposal)).toMatchObject({ result: expect.stringMatching(/^result/) });
    expect(snapshotsOf.get(laggard!)!.installs).toHaveLength(1);
  });
});
