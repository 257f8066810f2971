/** The result of one node's readiness checks. */
export interface CheckedNode {
  readonly url: string;
  readonly isReachable: boolean;
  readonly isReady: boolean;
  /** Unknown if the node is unreachable or starting, or runs a release before 0.10.0. */
  readonly clusterId?: string;
  readonly clusterVersion?: number;
  readonly problems: readonly string[];
}

export const describeReadiness = ({ url, isReady, problems }: CheckedNode): readonly string[] => [
  `${url} is ${isReady ? 'ready' : 'not ready'}.`,
  ...problems.map((problem) => `  ${problem}`),
];

export const clusterIdsOf = (nodes: readonly CheckedNode[]): readonly string[] => [
  ...new Set(nodes.flatMap(({ clusterId }) => clusterId ?? [])),
];

/** Lists the nodes of each cluster, and the ready nodes that cannot be compared with the others. */
export function describeClusterIds(nodes: readonly CheckedNode[]): readonly string[] {
  const clusterIds = clusterIdsOf(nodes);
  const lines = clusterIds.map((clusterId) => describeMembers(clusterId, nodes));
  const unidentified = nodes.filter(({ isReady, clusterId }) => isReady && clusterId === undefined);
  if (unidentified.length > 0)
    lines.push(`Cluster ID unknown, because the release is too old: ${urlsOf(unidentified)}`);
  if (clusterIds.length > 1)
    lines.push(
      `These nodes belong to ${clusterIds.length} different clusters, so services can get outdated values. Stop the ` +
        'nodes of the old cluster: see ConfigGuardianTwoClusters in the runbook.',
    );
  return lines;
}

function describeMembers(clusterId: string, nodes: readonly CheckedNode[]): string {
  const members = nodes.filter((node) => node.clusterId === clusterId);
  // A node that lags may not have applied the latest version yet.
  const versions = members.flatMap(({ clusterVersion }) => clusterVersion ?? []);
  const version = versions.length === 0 ? '' : `, cluster version ${Math.max(...versions)}`;
  return `Cluster ID ${clusterId}${version}: ${urlsOf(members)}`;
}

const urlsOf = (nodes: readonly CheckedNode[]): string => nodes.map(({ url }) => url).join(' ');
