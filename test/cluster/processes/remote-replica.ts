import type { ClusterNode } from './cluster-node';
import type { ClusterOfProcesses } from './cluster-of-processes';

/** Starts a learner that joins through links with this round-trip time. */
export async function startRemoteReplica(cluster: ClusterOfProcesses, roundTripMs: number): Promise<ClusterNode> {
  const CLUSTER_JOIN = cluster.running.map(({ raftAddress }) => raftAddress).join();
  const replica = await cluster.add('replica', { CLUSTER_JOIN, CLUSTER_ROLE: 'learner' });
  cluster.links.setRoundTrip(replica.id, roundTripMs);
  await replica.start();
  return replica;
}
