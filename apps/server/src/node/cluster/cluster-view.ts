import type { LogMember } from '@config-guardian/raft-node';
import { Injectable } from '@nestjs/common';
import type { ReadConsistency } from '../../common/http/request-context';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { describeLogTimeLead } from '../../storage/consensus/log/log-time-lead';
import { PeerNetwork } from '../../storage/consensus/peers/peer-network';
import { KeyComparison } from '../../storage/encryption/key-comparison';
import type { ClusterDto, MemberDto } from './cluster.dto';
import { clusterMembers } from './cluster-members.table';
import { type Progress, ReplicationProgress } from './replication-progress';
import { explainBlockedPromotion } from './membership.rules';
import { PeerDirectory } from './peer-directory';

/** How long to wait for the leader, which may be down. */
const leaderTimeoutMs = 500;

/** The cluster as this node sees it. */
@Injectable()
export class ClusterView {
  constructor(
    private readonly node: ConsensusNode,
    private readonly consensus: ConsensusService,
    private readonly replicationProgress: ReplicationProgress,
    private readonly directory: PeerDirectory,
    private readonly network: PeerNetwork,
    private readonly keys: KeyComparison,
  ) {}

  /** A local read does not contact the leader. */
  async read({ level }: Pick<ReadConsistency, 'level'>): Promise<ClusterDto> {
    const progress = await this.replicationProgress.fetch(level === 'local' ? 0 : leaderTimeoutMs);
    const { clusterId, nodeId, role, term, leaderId, commitIndex, members } = this.consensus.status();
    return {
      clusterId,
      replacedClusterIds: this.network.identity.replacedClusterIds,
      nodeId,
      role,
      term,
      leaderId,
      commitIndex,
      appliedIndex: this.consensus.appliedIndex,
      flushedIndex: this.node.persister.status().flushedIndex,
      stateHash: this.consensus.stateHash,
      clusterVersion: this.consensus.state.clusterVersion,
      clockWarning: describeLogTimeLead(this.node.clock.aheadMs),
      promotionWarning: progress ? this.#findBlockedPromotion(progress) : undefined,
      members: members.map((member) => this.#toMemberDto(member, leaderId, progress)),
    };
  }

  #findBlockedPromotion(progress: readonly Progress[]): string | undefined {
    const { learners, configuration } = this.consensus.status();
    const waiting = learners.filter((id) => this.consensus.state.of(clusterMembers).get(id)?.standing === 'voter');
    if (waiting.length === 0) return undefined;
    const memberProgress = this.replicationProgress.toMemberProgress(progress);
    return explainBlockedPromotion(waiting.join(', '), configuration, memberProgress);
  }

  #toMemberDto(logMember: LogMember, leaderId: string | null, progress: readonly Progress[] | null): MemberDto {
    const { nodeId: id, member, role } = logMember;
    const row = this.consensus.state.of(clusterMembers).get(id);
    // A founding member that has not announced itself yet is known only from its handshake. A replica that shares the
    // database is known from the details it publishes there.
    const identity = row ?? this.directory.findReportedIdentity(id);
    const { raftAddress = '', apiAddress = '', version = '' } = identity ?? {};
    const { matchIndex = null, lastContactMs = null } = progress?.find((peer) => peer.member === member) ?? {};
    const { status, detail, keys } = this.keys.statusOf(id);
    return {
      id,
      raftAddress,
      apiAddress,
      role,
      version,
      matchIndex,
      isLeader: id === leaderId,
      lastContactMs: lastContactMs === null ? null : Math.round(lastContactMs),
      encryption: { status, detail, keys },
    };
  }
}
