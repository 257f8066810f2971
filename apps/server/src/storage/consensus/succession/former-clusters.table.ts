import { defineTable, stamps } from '../state/table-definition';
import { FormerClusterEntity } from './former-cluster.entity';

export const formerClusters = defineTable<FormerClusterEntity>()({
  name: 'former_clusters',
  entity: FormerClusterEntity,
  originalColumns: ['clusterId', 'succession', 'lastIndex', 'nextIndex', ...stamps],
  key: ['clusterId'],
});
