import { LogError } from '@config-guardian/raft-node';
import { Injectable, type OnModuleInit } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { reject } from '../../common/problems/rejected';
import { clusterVersionFloor, fullStopUpgradeStep, newestClusterVersion, release } from '../../common/release';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { type LeaderTask, LeaderTasks } from '../../storage/consensus/leader-tasks';
import { clusterMembers } from './cluster-members.table';
import { announceMember } from './commands/announce-member.command';
import { PeerDirectory } from './peer-directory';

/** The identity in the one member row that represents all replicas. No real node can have this node ID. */
const allReplicas = {
  nodeId: 'all replicas',
  incarnation: 'shared',
  raftAddress: 'the shared database',
  apiAddress: 'the shared database',
};
const transferTimeoutMs = 5_000;

/**
 * Maintains one member row for all replicas that share a database, holding the highest cluster version that they all
 * support. Replicas get no rows of their own, because they come and go with their processes and never reuse a name.
 */
@Injectable()
export class SharedReplicas implements LeaderTask, OnModuleInit {
  readonly name = "announce the replicas' cluster version";
  readonly runsBelowFloor = true;

  constructor(
    private readonly node: ConsensusNode,
    private readonly consensus: ConsensusService,
    private readonly directory: PeerDirectory,
    private readonly tasks: LeaderTasks,
    private readonly logger: PinoLogger,
  ) {}

  onModuleInit(): void {
    if (this.node.sharesDatabase) this.tasks.register(this);
  }

  async perform(): Promise<void> {
    const { members, nodeId } = this.consensus.status();
    const others = members.filter((member) => member.nodeId !== nodeId);
    const versionOf = (id: string): number => this.directory.findReportedIdentity(id)?.clusterVersion ?? 1;
    const clusterVersion = Math.min(newestClusterVersion, ...others.map((other) => versionOf(other.nodeId)));
    const { state } = this.consensus;
    const memberRow = state.of(clusterMembers).get(allReplicas.nodeId);
    // A replica with an older build cannot load this state, so it is not serving and can be ignored.
    if (clusterVersion < state.clusterVersion) return;
    // Raising the version would stop the older replicas, which are still serving. They also need a leader that runs
    // all tasks, so one of them gets the lease.
    const olderReplica = others.find((other) => versionOf(other.nodeId) < clusterVersionFloor);
    if (olderReplica) {
      this.logger.warn(`${olderReplica.nodeId} runs a release that is too old. ${fullStopUpgradeStep}.`);
      return this.transferLease(olderReplica.nodeId);
    }
    if (memberRow?.clusterVersion === clusterVersion && memberRow.version === release) return;
    await this.consensus.executeAsSystem(announceMember, { ...allReplicas, version: release, clusterVersion });
  }

  /** Transfers the lease to the specified replica, or to the one with the highest applied index. */
  async transferLease(to: string | null): Promise<void> {
    try {
      await this.node.log.transferLeadership(to, { deadlineMs: performance.now() + transferTimeoutMs });
    } catch (error) {
      if (!(error instanceof LogError)) throw error;
      // The replica has left since the caller checked.
      if (error.code === 'refused') reject('member-not-found');
      reject('no-leader', { detail: error.message, retryAfterSeconds: 1 });
    }
  }
}
