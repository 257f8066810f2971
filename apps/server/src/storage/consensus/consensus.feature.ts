import { auditRecords } from './hashes/audit-chain';
import { deletions } from './deletions/deletions.table';
import { commandOutcomes } from './outcome-window';
import { recordRejection } from './record-rejection.command';
import { formerClusters } from './succession/former-clusters.table';
import { succeedCluster } from './succession/succeed-cluster.command';

/** The tables and commands that every state machine has, regardless of its features. */
export const consensusFeature = {
  tables: [auditRecords, commandOutcomes, formerClusters, deletions],
  commands: [succeedCluster, recordRejection],
};
