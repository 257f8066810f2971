import { formatCount } from '@config-guardian/values';
import { clusterMembers } from '../cluster/cluster-members.table';
import { reject } from '../../common/problems/rejected';
import { configs } from '../../content/configs/tables/configs.table';
import type { StateView } from '../../storage/consensus/state/state';
import { projects } from '../../access/projects/projects.table';
import { schemas } from '../../content/schemas/schemas.table';
import { users } from '../../access/users/users.table';

/**
 * Rejects unless the whole state can be replaced without losing data: the cluster has one node, no projects, schemas or
 * configs, and no user except the first administrator. `members` is the size of the current Raft configuration.
 */
export function requireEmptyCluster(state: StateView, memberCount: number): void {
  const recordedMembers = [...state.of(clusterMembers).all()].filter(({ standing }) => standing !== 'removed').length;
  const counts = [
    [Math.max(memberCount, recordedMembers), 1, 'member'],
    [state.of(projects).size, 0, 'project'],
    [state.of(schemas).size, 0, 'schema'],
    [state.of(configs).size, 0, 'config'],
    [state.of(users).size, 1, 'user'],
  ] as const;
  const exceededCounts = counts.filter(([count, allowed]) => count > allowed);
  if (exceededCounts.length === 0) return;
  const summary = exceededCounts.map(([count, , noun]) => formatCount(count, noun)).join(', ');
  reject('cluster-not-empty', `The cluster has ${summary}. A backup is restored into a new cluster of one node.`);
}
