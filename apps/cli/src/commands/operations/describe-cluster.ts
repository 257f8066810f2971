import { formatCount, nodeHealthOf } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/api-schemas';
import { formatTable } from '../../terminal/table';

export type Cluster = ApiSchemas['ClusterDto'];

export const sharesDatabase = ({ members }: Cluster): boolean => members.every(({ raftAddress }) => raftAddress === '');

export const sharedDatabaseNote =
  'The replicas share a PostgreSQL, and only running ones are listed. To add or remove one, start or stop it.';

export function describeCluster(cluster: Cluster): readonly string[] {
  const rows = cluster.members.map((member) => [
    member.id,
    member.isLeader ? 'leader' : sharesDatabase(cluster) ? 'replica' : member.role,
    nodeHealthOf(member, cluster),
    // A new leader assumes 0 until the node responds.
    member.matchIndex ? String(member.matchIndex) : '',
    member.version,
    member.apiAddress,
  ]);
  return [
    ...formatTable([['NODE', 'ROLE', 'STATUS', 'INDEX', 'VERSION', 'URL'], ...rows]),
    describeIdentity(cluster),
    `Cluster version ${cluster.clusterVersion}. ${describeAvailability(cluster)}`,
    ...(cluster.clockWarning ? [cluster.clockWarning] : []),
    ...(cluster.promotionWarning ? [cluster.promotionWarning] : []),
    ...cluster.members.flatMap(({ id, encryption }) =>
      encryption.status === 'mismatch' || encryption.status === 'cannot-decrypt' ? `${id}: ${encryption.detail}` : [],
    ),
  ];
}

function describeIdentity({ clusterId, replacedClusterIds }: Cluster): string {
  if (replacedClusterIds === undefined) return `Cluster ID ${clusterId}.`;
  return `Cluster ID ${clusterId}, which replaced ${replacedClusterIds.join(', ')}.`;
}

function describeAvailability(cluster: Cluster): string {
  const { nodeId, leaderId, members } = cluster;
  if (sharesDatabase(cluster))
    return leaderId === null ? `${nodeId} has no leader. Check the shared PostgreSQL first.` : sharedDatabaseNote;
  const voters = members.filter(({ role }) => role === 'voter').map((member) => nodeHealthOf(member, cluster));
  const quorum = `Writes need ${Math.floor(voters.length / 2) + 1} of ${formatCount(voters.length, 'voter')}`;
  return voters.includes('unknown')
    ? `${nodeId} cannot reach a leader. ${quorum}: start any stopped nodes, and check the network.`
    : `${quorum}; reachable: ${voters.filter((health) => health !== 'unreachable').length}.`;
}
