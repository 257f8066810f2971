import type { ClusterOfProcesses } from './cluster-of-processes';
import type { ClusterStatus } from './cluster-status';

/** Returns each node's role by node ID. */
export async function membersOf(cluster: ClusterOfProcesses): Promise<Readonly<Record<string, string>>> {
  const { members } = (await cluster.admin.do('GET', '/v1/cluster')) as unknown as ClusterStatus;
  return Object.fromEntries(members.map(({ id, role }) => [id, role]).sort());
}
