import type { LogStatus } from '@config-guardian/raft-node';
import { Inject, Injectable } from '@nestjs/common';
import { setTimeout as delay } from 'node:timers/promises';
import type { RequestContext } from '../../common/http/request-context';
import { reject } from '../../common/problems/rejected';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import type { CommandDefinition } from '../../storage/consensus/command';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import type { AddMemberDto, ClusterDto, TransferLeadershipDto } from './cluster.dto';
import { clusterMembers } from './cluster-members.table';
import { ClusterView } from './cluster-view';
import { addMember } from './commands/add-member.command';
import { demoteMember } from './commands/demote-member.command';
import { promoteMember } from './commands/promote-member.command';
import { removeMember } from './commands/remove-member.command';
import { transferLeadership } from './commands/transfer-leadership.command';
import { ReplicationProgress } from './replication-progress';
import { type MemberView, requireMember } from './member.rules';
import {
  endangersQuorum,
  explainBlockedPromotion,
  isSafeChange,
  type MemberProgress,
  pendingChanges,
} from './membership.rules';
import { PeerDirectory } from './peer-directory';
import { RemovalDrain } from './removal-drain';
import { SharedReplicas } from './shared-replicas';
import { WaitingNodes } from './waiting-nodes';

const pollIntervalMs = 25;
const leaderTimeoutMs = 1_000;
const linearizable = { level: 'linearizable' } as const;

/**
 * Changes membership and leadership. Each change is committed to the log, and the caller then waits for it to take
 * effect.
 *
 * A retried request, for which `findRepeated` finds the earlier result, skips the checks: its change is already
 * committed, so it only waits. A Raft configuration with `outgoing` voters is a membership change that is in progress.
 */
@Injectable()
export class ClusterChanges {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly view: ClusterView,
    private readonly replicationProgress: ReplicationProgress,
    private readonly waitingNodes: WaitingNodes,
    private readonly directory: PeerDirectory,
    private readonly replicas: SharedReplicas,
    private readonly removalDrain: RemovalDrain,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'removalDrainMs' | 'requestTimeoutMs'>,
  ) {}

  async add(dto: AddMemberDto, context: RequestContext): Promise<ClusterDto> {
    this.#requireRaftCluster();
    if (!this.consensus.findRepeated(context)) {
      const member = await this.waitingNodes.find(dto);
      await this.directory.ensureRecorded(dto.id);
      const memberRow = this.consensus.state.of(clusterMembers).get(dto.id);
      const isMember = memberRow?.incarnation === member.incarnation && memberRow.standing !== 'removed';
      const desiredRole = memberRow?.standing ?? member.role ?? 'voter';
      if (desiredRole === 'voter') await this.#requirePromotable(dto.id);
      if (!isMember) {
        await this.#requireNoPendingChange();
        await this.consensus.execute(addMember, member, context);
      }
      await this.waitingNodes.invite(member);
    }
    return this.#waitUntilEffective(context, `${dto.id} has not joined yet`, ({ members }) =>
      members.some(({ nodeId }) => nodeId === dto.id),
    );
  }

  async remove(nodeId: string, request: RequestContext): Promise<ClusterDto> {
    const context = await this.#drainForRemoval(nodeId, request);
    await this.#removeOrDemote(removeMember, nodeId, context);
    return this.#waitUntilEffective(context, `${nodeId} has not been removed yet`, ({ members }) =>
      members.every((member) => member.nodeId !== nodeId),
    );
  }

  async promote(nodeId: string, context: RequestContext): Promise<ClusterDto> {
    this.#requireRaftCluster();
    const isLearner = this.consensus.status().learners.includes(nodeId);
    if (isLearner && !this.consensus.findRepeated(context)) await this.#requirePromotable(nodeId);
    await this.#executeMemberCommand(promoteMember, nodeId, context);
    return this.#waitUntilEffective(
      context,
      `${nodeId} is not a voter yet. It becomes one as soon as it has caught up`,
      ({ members }) => members.some((member) => member.nodeId === nodeId && member.role === 'voter'),
    );
  }

  async demote(nodeId: string, context: RequestContext): Promise<ClusterDto> {
    await this.#removeOrDemote(demoteMember, nodeId, context);
    return this.#waitUntilEffective(context, `${nodeId} is still a voter`, ({ members }) =>
      members.every((member) => member.nodeId !== nodeId || member.role === 'learner'),
    );
  }

  async transfer({ to = null }: TransferLeadershipDto, context: RequestContext): Promise<ClusterDto> {
    const { leaderId, voters, term } = this.consensus.status();
    if (this.consensus.sharesDatabase && to !== null && !voters.includes(to)) reject('member-not-found');
    const isRepeated = this.consensus.findRepeated(context) !== undefined;
    const isAlreadyLeader = to !== null && leaderId === to;
    if (!isRepeated && !isAlreadyLeader) {
      if (voters.length < 2) reject('last-voter', 'There is no other voter to transfer leadership to.');
      if (to !== null && voters.includes(to)) await this.#requireAlive(to);
      // Replicas that share a database have no member rows, so the command has no target.
      const isShared = this.consensus.sharesDatabase;
      await this.consensus.execute(transferLeadership, { to: isShared ? null : to }, context);
      if (isShared) await this.replicas.transferLease(to);
    }
    const isTransferred = (status: LogStatus): boolean => {
      if (to !== null) return status.leaderId === to;
      // Without a target, the leader of any later term counts. A retry does not know the term of its first attempt.
      return isRepeated || (status.leaderId !== null && status.term > term);
    };
    return this.#waitUntilEffective(context, `${to ?? 'another node'} is not the leader yet`, isTransferred);
  }

  #requireRaftCluster(): void {
    if (this.consensus.sharesDatabase) reject('replicas-come-and-go');
  }

  /** Drains a node unless its removal would be rejected. The returned context has a deadline that starts afterwards. */
  async #drainForRemoval(nodeId: string, context: RequestContext): Promise<RequestContext> {
    if (this.settings.removalDrainMs === 0 || this.consensus.findRepeated(context)) return context;
    this.#requireRaftCluster();
    await this.#requireQuorumWithout(nodeId);
    await this.#requireNoPendingChange();
    await this.removalDrain.drain(nodeId);
    return { ...context, deadline: context.deadline.forStep(this.settings.requestTimeoutMs) };
  }

  /** Removes or demotes a node, provided that enough live voters remain. */
  async #removeOrDemote(
    command: CommandDefinition<{ readonly nodeId: string }, MemberView>,
    nodeId: string,
    context: RequestContext,
  ): Promise<void> {
    this.#requireRaftCluster();
    if (!this.consensus.findRepeated(context)) await this.#requireQuorumWithout(nodeId);
    await this.#executeMemberCommand(command, nodeId, context);
  }

  async #executeMemberCommand(
    command: CommandDefinition<{ readonly nodeId: string }, MemberView>,
    nodeId: string,
    context: RequestContext,
  ): Promise<void> {
    if (!this.consensus.findRepeated(context)) {
      await this.directory.ensureRecorded(nodeId);
      requireMember(this.consensus.state, nodeId);
      await this.#requireNoPendingChange();
    }
    await this.consensus.execute(command, { nodeId }, context);
  }

  /**
   * Rejects while another membership change is in progress. A change that is blocked by a lack of live voters does not
   * count as in progress, because the requested change may unblock it.
   */
  async #requireNoPendingChange(): Promise<void> {
    const { configuration, commitIndex } = this.consensus.status();
    const members = [...this.consensus.state.of(clusterMembers).all()];
    const pending = pendingChanges(members, configuration, [], commitIndex);
    if (configuration.outgoing.length === 0 && pending.length === 0) return;
    const progress = this.replicationProgress.toMemberProgress(
      (await this.replicationProgress.fetch(leaderTimeoutMs)) ?? [],
    );
    const isInProgress =
      configuration.outgoing.length > 0 || pending.some((change) => isSafeChange(change, configuration, progress));
    if (isInProgress) reject('membership-change-pending');
  }

  async #requireQuorumWithout(nodeId: string): Promise<void> {
    const { voters } = this.consensus.status();
    if (!voters.includes(nodeId)) return;
    // `apply` cannot check this, because `cluster_members` may list a voter that is still a learner in Raft.
    if (voters.length === 1) reject('last-voter', `${nodeId} is currently the only voter.`);
    const liveNodeIds = await this.#findLiveNodes();
    if (!endangersQuorum(voters, nodeId, liveNodeIds)) return;
    const unreachableVoters = voters.filter((voter) => voter !== nodeId && !liveNodeIds.includes(voter));
    reject(
      'quorum-at-risk',
      `Too few live voters would remain without ${nodeId}: ${unreachableVoters.join(', ')} cannot be reached.`,
    );
  }

  /** The leader applies the same rule before each promotion. Checking it here gives the caller the reason. */
  async #requirePromotable(nodeId: string): Promise<void> {
    const { voters, configuration } = this.consensus.status();
    if (voters.includes(nodeId)) return;
    const reason = explainBlockedPromotion(nodeId, configuration, await this.#fetchProgress());
    if (reason !== undefined) reject('quorum-at-risk', reason);
  }

  /** An unreachable voter cannot take over, and the leader would reject writes until the transfer timed out. */
  async #requireAlive(nodeId: string): Promise<void> {
    if ((await this.#findLiveNodes()).includes(nodeId)) return;
    reject('not-ready', {
      detail: `${nodeId} cannot be reached, so it cannot become the leader.`,
      retryAfterSeconds: 1,
    });
  }

  async #fetchProgress(): Promise<readonly MemberProgress[]> {
    const progress = await this.replicationProgress.fetch(leaderTimeoutMs);
    if (!progress)
      return reject('no-leader', 'Cannot determine which members are alive: the leader is not responding.');
    return this.replicationProgress.toMemberProgress(progress);
  }

  async #findLiveNodes(): Promise<readonly string[]> {
    const activePeers = (await this.#fetchProgress()).filter(({ isActive }) => isActive);
    const { members } = this.consensus.status();
    const liveMembers = members.filter(({ member }) => activePeers.some((peer) => peer.member === member));
    return liveMembers.map(({ nodeId }) => nodeId);
  }

  async #waitUntilEffective(
    { deadline }: RequestContext,
    pendingDescription: string,
    isDone: (status: LogStatus) => boolean,
  ): Promise<ClusterDto> {
    for (;;) {
      const status = this.consensus.status();
      if (status.configuration.outgoing.length === 0 && isDone(status)) return this.view.read(linearizable);
      if (deadline.remainingMs <= pollIntervalMs)
        reject('outcome-unknown', {
          detail: `The change was committed, but ${pendingDescription}.`,
          retryAfterSeconds: 1,
        });
      await delay(pollIntervalMs);
    }
  }
}
