import { Module } from '@nestjs/common';
import { ClockComparison } from './clock-comparison';
import { ClusterChanges } from './cluster-changes';
import { ClusterController } from './cluster.controller';
import { ClusterView } from './cluster-view';
import { DatabaseMonitor } from './database-monitor';
import { ForeignClusterGuard } from './foreign-cluster-guard';
import { JoinHandler } from './join-handler';
import { ReplicationProgress } from './replication-progress';
import { OwnMembership } from './own-membership';
import { PeerDirectory } from './peer-directory';
import { PromotionMonitor } from './promotion-monitor';
import { Reconciler } from './reconciler';
import { RemovalDrain } from './removal-drain';
import { SharedReplicas } from './shared-replicas';
import { StateComparison } from './state-comparison';
import { ClusterVersionUpgrader } from './cluster-version-upgrader';
import { WaitingNodes } from './waiting-nodes';

@Module({
  controllers: [ClusterController],
  providers: [
    ClockComparison,
    ClusterChanges,
    ClusterView,
    DatabaseMonitor,
    ForeignClusterGuard,
    JoinHandler,
    ReplicationProgress,
    OwnMembership,
    PeerDirectory,
    PromotionMonitor,
    Reconciler,
    RemovalDrain,
    SharedReplicas,
    StateComparison,
    ClusterVersionUpgrader,
    WaitingNodes,
  ],
  exports: [ClockComparison, StateComparison],
})
export class ClusterModule {}
