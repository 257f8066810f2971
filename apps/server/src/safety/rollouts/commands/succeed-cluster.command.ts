import { defineCommand } from '../../../storage/consensus/command';
import { type ClusterSuccession, succeedCluster } from '../../../storage/consensus/succession/succeed-cluster.command';
import { haltRollout } from '../../../content/write-gate/rollout.rules';
import { rollouts } from '../../../content/pending-changes/rollouts.table';

const haltReasons = {
  restored: 'The cluster was restored from a backup, so the outcome of this rollout is unknown.',
  recovered: 'The cluster was recovered from a lost quorum, so the outcome of this rollout is unknown.',
} as const;

/**
 * Also halts all active rollouts, because the former cluster may have halted them in entries that are lost. A pause
 * would still give the candidates to the picked instances.
 */
export const succeedClusterV2 = defineCommand<ClusterSuccession, null>({
  ...succeedCluster,
  version: 2,
  since: 4,
  // A restored backup can be older than the cluster version floor.
  before: { command: succeedCluster, payload: (payload) => payload },
  apply(state, payload, context) {
    for (const { requestId } of [...state.of(rollouts).all()])
      haltRollout(state, requestId, haltReasons[payload.succession], context);
    return succeedCluster.apply(state, payload, context);
  },
});
