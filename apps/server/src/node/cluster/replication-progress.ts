import { PeerError } from '@config-guardian/raft-node';
import { Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import { PeerNetwork } from '../../storage/consensus/peers/peer-network';
import type { MemberProgress } from './membership.rules';

const progressMethod = 'cluster/progress';

/** A member's replication progress, which only the leader tracks. */
export interface Progress {
  readonly member: string;
  readonly matchIndex: number | null;
  readonly lastContactMs: number | null;
}

/** Fetches each member's replication progress from the leader, which may be this node. */
@Injectable()
export class ReplicationProgress implements OnModuleInit {
  constructor(
    private readonly node: ConsensusNode,
    private readonly network: PeerNetwork,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'electionMs'>,
  ) {}

  onModuleInit(): void {
    this.network.on(progressMethod, () => this.#handleRequest());
  }

  /** Returns null if no leader responds in time. */
  async fetch(timeoutMs: number): Promise<readonly Progress[] | null> {
    const { role, leaderId } = this.node.log.status();
    // Replicas that share a database read each other's heartbeats from it.
    if (role === 'leader' || this.node.sharesDatabase) return this.#localProgress();
    if (leaderId === null || timeoutMs <= 0) return null;
    return this.network.request<readonly Progress[]>(leaderId, progressMethod, {}, timeoutMs).catch(() => null);
  }

  /** Converts progress to the form that the membership rules use. */
  toMemberProgress(progress: readonly Progress[]): readonly MemberProgress[] {
    return progress.map(({ member, matchIndex, lastContactMs }) => ({
      member,
      match: matchIndex ?? 0,
      isActive: lastContactMs !== null && lastContactMs < this.settings.electionMs,
    }));
  }

  #handleRequest(): readonly Progress[] {
    if (this.node.log.status().role !== 'leader') throw new PeerError('not-leader', 'this node is not the leader');
    return this.#localProgress();
  }

  #localProgress(): readonly Progress[] {
    const { members } = this.node.log.status();
    return members.map(({ member, matchIndex, lastContactMs }) => ({ member, matchIndex, lastContactMs }));
  }
}
