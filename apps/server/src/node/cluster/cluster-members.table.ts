import { defineTable, stamps } from '../../storage/consensus/state/table-definition';
import { ClusterMemberEntity } from './cluster-member.entity';

/**
 * Excluded from the state hash, so that two clusters with the same content but different members have the same hash.
 */
export const clusterMembers = defineTable<ClusterMemberEntity>()({
  name: 'cluster_members',
  entity: ClusterMemberEntity,
  originalColumns: [
    'nodeId',
    'incarnation',
    'raftAddress',
    'apiAddress',
    'standing',
    'version',
    'clusterVersion',
    ...stamps,
  ],
  key: ['nodeId'],
  isHashed: false,
});
