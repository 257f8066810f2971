import { configuration } from '@config-guardian/raft';
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FileSnapshots } from './file-snapshots';
import { bytes } from './recording-consumer';
import { Cluster, type ClusterNode } from './test-cluster';

const openClusters: Cluster[] = [];
export const snapshotsOf = new Map<ClusterNode, FileSnapshots>();

export function withSnapshots(node: ClusterNode): FileSnapshots {
  const snapshots = new FileSnapshots(() => node.consumer);
  node.consumer.snapshots = snapshots;
  snapshotsOf.set(node, snapshots);
  return snapshots;
}

export async function aClusterWithSnapshots(): Promise<Cluster> {
  const cluster = new Cluster({
    snapshotsIn: mkdtempSync(join(tmpdir(), 'snapshots-')),
    limits: { keptEntries: 4, segmentBytes: 4096 },
  });
  openClusters.push(cluster);
  for (let n = 0; n < 3; n += 1) withSnapshots(cluster.addNode());
  const initialConfiguration = configuration(cluster.nodes.map(({ member }) => member));
  for (const node of cluster.nodes) await node.start(initialConfiguration);
  await cluster.waitForLeader();
  return cluster;
}

/** Three nodes, one of which is down and needs entries that the log has already compacted. */
export async function aClusterWithLaggard(): Promise<{
  cluster: Cluster;
  laggard: ClusterNode;
  snapshots: FileSnapshots;
}> {
  const cluster = await aClusterWithSnapshots();
  await cluster.clock.settled(cluster.leader!.log.propose(bytes('first')));
  await cluster.waitUntilInSync();
  const [laggard] = cluster.followers();
  await laggard!.crash();
  await write(cluster, 40);
  return { cluster, laggard: laggard!, snapshots: snapshotsOf.get(laggard!)! };
}

export async function write(cluster: Cluster, count: number): Promise<void> {
  for (let i = 0; i < count; i += 1) {
    const { leader } = cluster;
    await cluster.clock.settled(leader!.log.propose(bytes(`entry ${i} ${'x'.repeat(200)}`)));
  }
  await cluster.clock.advance(200);
  for (const { log, consumer } of cluster.nodes) log.release(consumer.appliedIndex);
}

export async function untilCaughtUp(cluster: Cluster, laggard: ClusterNode): Promise<void> {
  await cluster.clock.until(
    'the laggard has caught up',
    () => laggard.consumer.appliedIndex === cluster.leader?.consumer.appliedIndex,
    180_000,
  );
  expect(laggard.consumer.entries.map(({ index }) => index)).toEqual(
    cluster.leader!.consumer.entries.map(({ index }) => index),
  );
  expect(laggard.consumer.commands).toEqual(cluster.leader!.consumer.commands);
}

export const snapshotFiles = (node: ClusterNode): string[] =>
  existsSync(node.snapshotsDirectory) ? readdirSync(node.snapshotsDirectory) : [];

export async function closeClusters(): Promise<void> {
  for (const { nodes, clock, options } of openClusters.splice(0)) {
    for (const node of nodes) await node.crash();
    // An interrupted download closes its file only when its last request has timed out.
    await clock.advance(10_000);
    rmSync(options.snapshotsIn!, { recursive: true, force: true });
  }
}
