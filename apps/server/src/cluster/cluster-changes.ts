import type { LogStatus } from '@config-guardian/raft-node';
import { Injectable } from '@nestjs/common';
import { setTimeout as delay } from 'node:timers/promises';
import type { RequestContext } from '../common/http/request-context';
import { reject } from '../common/problems/rejected';
import type { CommandDefinition } from '../consensus/command';
import { ConsensusService } from '../consensus/consensus.service';
import type { AddMemberDto, ClusterDto, TransferLeadershipDto } from './cluster.dto';
import { clusterMembers } from './cluster-members.table';
import { ClusterView } from './cluster-view';
import { addMember } from './commands/add-member.command';
import { demoteMember } from './commands/demote-member.command';
import { promoteMember } from './commands/promote-member.command';
import { removeMember } from './commands/remove-member.command';
import { transferLeadership } from './commands/transfer-leadership.command';
import { LeaderKnowledge } from './leader-knowledge';
import { requireMember } from './member.rules';
import type { MemberView } from './member.rules';
import { canBeMade, changesDue, endangersQuorum } from './membership.rules';
import { PeerDirectory } from './peer-directory';
import { SharedReplicas } from './shared-replicas';
import { WaitingNodes } from './waiting-nodes';

const pollIntervalMs = 25;
const askLeaderMs = 1_000;
const whole = { level: 'linearizable' } as const;

/**
 * Changes membership and leadership. Each change is committed to the log, and the caller then waits for it to take
 * effect.
 */
@Injectable()
export class ClusterChanges {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly view: ClusterView,
    private readonly knowledge: LeaderKnowledge,
    private readonly waiting: WaitingNodes,
    private readonly directory: PeerDirectory,
    private readonly replicas: SharedReplicas,
  ) {}

  async add(dto: AddMemberDto, context: RequestContext): Promise<ClusterDto> {
    this.#requireMembers();
    if (!this.consensus.findRepeated(context)) {
      const member = await this.waiting.find(dto);
      await this.directory.putOnRecord(dto.id);
      const known = this.consensus.state.of(clusterMembers).get(dto.id);
      const isMember = known?.incarnation === member.incarnation && known.standing !== 'removed';
      if (!isMember) {
        await this.#requireNoChange();
        await this.consensus.execute(addMember, member, context);
      }
      await this.waiting.invite(member);
    }
    return this.#inForce(context, `${dto.id} has not joined yet`, ({ members }) =>
      members.some(({ nodeId }) => nodeId === dto.id),
    );
  }

  async remove(nodeId: string, context: RequestContext): Promise<ClusterDto> {
    await this.#takeVote(removeMember, nodeId, context);
    return this.#inForce(context, `${nodeId} has not been removed yet`, ({ members }) =>
      members.every((member) => member.nodeId !== nodeId),
    );
  }

  async promote(nodeId: string, context: RequestContext): Promise<ClusterDto> {
    this.#requireMembers();
    await this.#change(promoteMember, nodeId, context);
    return this.#inForce(
      context,
      `${nodeId} is not a voter yet. It becomes one as soon as it has caught up`,
      ({ members }) => members.some((member) => member.nodeId === nodeId && member.role === 'voter'),
    );
  }

  async demote(nodeId: string, context: RequestContext): Promise<ClusterDto> {
    await this.#takeVote(demoteMember, nodeId, context);
    return this.#inForce(context, `${nodeId} is still a voter`, ({ members }) =>
      members.every((member) => member.nodeId !== nodeId || member.role === 'learner'),
    );
  }

  async transfer({ to = null }: TransferLeadershipDto, context: RequestContext): Promise<ClusterDto> {
    const { leaderId, voters, term } = this.consensus.status();
    if (this.consensus.sharesDatabase && to !== null && !voters.includes(to)) reject('member-not-found');
    const isRepeated = this.consensus.findRepeated(context) !== undefined;
    const isThere = to !== null && leaderId === to;
    if (!isRepeated && !isThere) {
      if (voters.length < 2) reject('last-voter', 'There is no other voter to transfer leadership to.');
      if (to !== null && voters.includes(to)) await this.#requireAlive(to);
      // Replicas that share a database have no member rows, so the command has no target.
      const isShared = this.consensus.sharesDatabase;
      await this.consensus.execute(transferLeadership, { to: isShared ? null : to }, context);
      if (isShared) await this.replicas.passLease(to);
    }
    return this.#inForce(context, `${to ?? 'another node'} is not the leader yet`, (now) =>
      to === null ? isRepeated || (now.leaderId !== null && now.term > term) : now.leaderId === to,
    );
  }

  #requireMembers(): void {
    if (this.consensus.sharesDatabase) reject('replicas-come-and-go');
  }

  /** Removes or demotes a node, provided that enough live voters remain. */
  async #takeVote(
    command: CommandDefinition<{ readonly nodeId: string }, MemberView>,
    nodeId: string,
    context: RequestContext,
  ): Promise<void> {
    this.#requireMembers();
    if (!this.consensus.findRepeated(context)) await this.#requireQuorumWithout(nodeId);
    await this.#change(command, nodeId, context);
  }

  async #change(
    command: CommandDefinition<{ readonly nodeId: string }, MemberView>,
    nodeId: string,
    context: RequestContext,
  ): Promise<void> {
    if (!this.consensus.findRepeated(context)) {
      await this.directory.putOnRecord(nodeId);
      requireMember(this.consensus.state, nodeId);
      await this.#requireNoChange();
    }
    await this.consensus.execute(command, { nodeId }, context);
  }

  /**
   * A change that is blocked by a lack of live voters does not count as in progress, because the requested change may
   * unblock it.
   */
  async #requireNoChange(): Promise<void> {
    const { configuration, commitIndex } = this.consensus.status();
    const members = [...this.consensus.state.of(clusterMembers).all()];
    const due = changesDue(members, configuration, [], commitIndex);
    if (configuration.outgoing.length === 0 && due.length === 0) return;
    const progress = this.knowledge.assess((await this.knowledge.ask(askLeaderMs)) ?? []);
    const isUnderWay =
      configuration.outgoing.length > 0 || due.some((change) => canBeMade(change, configuration, progress));
    if (isUnderWay) reject('membership-change-pending');
  }

  async #requireQuorumWithout(nodeId: string): Promise<void> {
    const { voters } = this.consensus.status();
    if (!voters.includes(nodeId)) return;
    // Checked here because the recorded state may include a member that is not a voter yet.
    if (voters.length === 1) reject('last-voter', `${nodeId} is currently the only voter.`);
    const alive = await this.#nodesAlive();
    if (!endangersQuorum(voters, nodeId, alive)) return;
    const dead = voters.filter((voter) => voter !== nodeId && !alive.includes(voter));
    reject(
      'quorum-at-risk',
      `Too few live voters would remain without ${nodeId}: ${dead.join(', ')} cannot be reached.`,
    );
  }

  /** An unreachable voter cannot take over, and the leader would reject writes until the transfer timed out. */
  async #requireAlive(nodeId: string): Promise<void> {
    if ((await this.#nodesAlive()).includes(nodeId)) return;
    reject('not-ready', {
      detail: `${nodeId} cannot be reached, so it cannot become the leader.`,
      retryAfterSeconds: 1,
    });
  }

  async #nodesAlive(): Promise<readonly string[]> {
    const progress = await this.knowledge.ask(askLeaderMs);
    if (!progress)
      return reject('no-leader', 'Cannot determine which members are alive: the leader is not responding.');
    const living = this.knowledge.assess(progress).filter(({ isActive }) => isActive);
    const { members } = this.consensus.status();
    const alive = members.filter(({ member }) => living.some((one) => one.member === member));
    return alive.map(({ nodeId }) => nodeId);
  }

  async #inForce(
    { deadline }: RequestContext,
    what: string,
    isSo: (status: LogStatus) => boolean,
  ): Promise<ClusterDto> {
    for (;;) {
      const status = this.consensus.status();
      if (status.configuration.outgoing.length === 0 && isSo(status)) return this.view.read(whole);
      if (deadline.remainingMs <= pollIntervalMs)
        reject('outcome-unknown', {
          detail: `The change was committed, but ${what}.`,
          retryAfterSeconds: 1,
        });
      await delay(pollIntervalMs);
    }
  }
}
