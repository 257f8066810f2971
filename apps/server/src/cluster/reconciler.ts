import type { MemberChange } from '@config-guardian/raft-node';
import { Injectable } from '@nestjs/common';
import type { OnModuleInit } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { ConsensusNode } from '../consensus/consensus-node';
import { handOverLeadership } from '../consensus/hand-over';
import { ConsensusService } from '../consensus/consensus.service';
import { DomainEvents } from '../consensus/domain-events';
import type { LeaderTask } from '../consensus/leader-tasks';
import { LeaderTasks } from '../consensus/leader-tasks';
import { clusterMembers } from './cluster-members.table';
import { LeaderKnowledge } from './leader-knowledge';
import { leadershipTransferRequested, memberChanged } from './member.events';
import { canBeMade, changesDue } from './membership.rules';

const changeMs = 5_000;

/** A leader task that makes the Raft configuration match the members' desired roles, one change at a time. */
@Injectable()
export class Reconciler implements LeaderTask, OnModuleInit {
  readonly name = 'reconcile the Raft configuration';
  #toldWaiting = '';

  constructor(
    private readonly node: ConsensusNode,
    private readonly consensus: ConsensusService,
    private readonly knowledge: LeaderKnowledge,
    private readonly tasks: LeaderTasks,
    private readonly events: DomainEvents,
    private readonly logger: PinoLogger,
  ) {}

  onModuleInit(): void {
    this.tasks.register(this);
    this.events.on(memberChanged, () => this.tasks.wake());
    this.events.on(leadershipTransferRequested, ({ payload: { to }, term }) => this.#handOver(to, term));
  }

  async perform(): Promise<void> {
    const { log, sharesDatabase } = this.node;
    if (sharesDatabase) return;
    const { configuration, commitIndex, members: known, nodeId } = log.status();
    const progress = this.knowledge.assess(known);
    const members = [...this.consensus.state.of(clusterMembers).all()];
    const due = changesDue(members, configuration, progress, commitIndex);
    const step = due.find((change) => canBeMade(change, configuration, progress));
    this.#tellWaiting(due.filter((change) => !canBeMade(change, configuration, progress)));
    if (step === undefined) return;
    const own = known.find((member) => member.nodeId === nodeId)?.member;
    // Transfer leadership before this node is removed or demoted, so that the others do not have to wait for an
    // election timeout.
    if (step.type !== 'add-voter' && step.member === own) {
      await handOverLeadership(log, { to: null, timeoutMs: changeMs }, this.logger);
      return;
    }
    this.logger.info(`membership: ${step.type} ${step.member}`);
    const change = { type: 'change', changes: [step], transition: 'auto' } as const;
    await log.changeMembership(change, { deadlineMs: performance.now() + changeMs });
    this.tasks.wake();
  }

  /** Enough voters were alive when these changes were committed, but one may have been removed or failed since. */
  #tellWaiting(changes: readonly MemberChange[]): void {
    const waiting = changes.map(({ type, member }) => `${type} ${member}`).join(', ');
    if (waiting !== '' && waiting !== this.#toldWaiting)
      this.logger.warn(`membership: ${waiting} is blocked until enough other voters are alive`);
    this.#toldWaiting = waiting;
  }

  /** Ignores requests from an earlier term, which a new leader also sees while it catches up on the log. */
  #handOver(to: string | null, requestedTerm: number): void {
    const { log, sharesDatabase } = this.node;
    const { role, term } = log.status();
    // With a shared database, the replica that received the request transfers the lease.
    if (sharesDatabase || role !== 'leader' || term !== requestedTerm) return;
    void handOverLeadership(log, { to, timeoutMs: changeMs }, this.logger);
  }
}
