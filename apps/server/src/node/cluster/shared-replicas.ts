import { LogError } from '@config-guardian/raft-node';
import { Injectable } from '@nestjs/common';
import type { OnModuleInit } from '@nestjs/common';
import { reject } from '../../common/problems/rejected';
import { newestClusterVersion, release } from '../../common/release';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import type { LeaderTask } from '../../storage/consensus/leader-tasks';
import { LeaderTasks } from '../../storage/consensus/leader-tasks';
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

  constructor(
    private readonly node: ConsensusNode,
    private readonly consensus: ConsensusService,
    private readonly directory: PeerDirectory,
    private readonly tasks: LeaderTasks,
  ) {}

  onModuleInit(): void {
    if (this.node.sharesDatabase) this.tasks.register(this);
  }

  async perform(): Promise<void> {
    const { members, nodeId } = this.consensus.status();
    const others = members.filter((member) => member.nodeId !== nodeId);
    const versions = others.map((other) => this.directory.findReportedIdentity(other.nodeId)?.clusterVersion ?? 1);
    const clusterVersion = Math.min(newestClusterVersion, ...versions);
    const { state } = this.consensus;
    const memberRow = state.of(clusterMembers).get(allReplicas.nodeId);
    // A replica with an older build cannot load this state, so it is not serving and can be ignored.
    if (clusterVersion < state.clusterVersion) return;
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
