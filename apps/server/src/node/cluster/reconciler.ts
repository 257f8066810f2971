import type { MemberChange } from '@config-guardian/raft-node';
import { Injectable, type OnModuleInit } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import { tryTransferLeadership } from '../../storage/consensus/log/leadership-transfer';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { DomainEvents } from '../../storage/consensus/domain-events';
import { type LeaderTask, LeaderTasks } from '../../storage/consensus/leader-tasks';
import { clusterMembers } from './cluster-members.table';
import { ReplicationProgress } from './replication-progress';
import { leadershipTransferRequested, memberChanged } from './member.events';
import { isSafeChange, pendingChanges } from './membership.rules';

const changeTimeoutMs = 5_000;

/** A leader task that makes the Raft configuration match the members' desired roles, one change at a time. */
@Injectable()
export class Reconciler implements LeaderTask, OnModuleInit {
  readonly name = 'reconcile the Raft configuration';
  #lastLoggedBlockedChanges = '';

  constructor(
    private readonly node: ConsensusNode,
    private readonly consensus: ConsensusService,
    private readonly replicationProgress: ReplicationProgress,
    private readonly tasks: LeaderTasks,
    private readonly events: DomainEvents,
    private readonly logger: PinoLogger,
  ) {}

  onModuleInit(): void {
    this.tasks.register(this);
    this.events.on(memberChanged, () => this.tasks.wake());
    this.events.on(leadershipTransferRequested, ({ payload: { to }, term }) => this.#transferLeadership(to, term));
  }

  async perform(): Promise<void> {
    const { log, sharesDatabase } = this.node;
    if (sharesDatabase) return;
    const { configuration, commitIndex, members: logMembers, nodeId } = log.status();
    const progress = this.replicationProgress.toMemberProgress(logMembers);
    const members = [...this.consensus.state.of(clusterMembers).all()];
    const pending = pendingChanges(members, configuration, progress, commitIndex);
    const nextChange = pending.find((change) => isSafeChange(change, configuration, progress));
    this.#logBlocked(pending.filter((change) => !isSafeChange(change, configuration, progress)));
    if (nextChange === undefined) return;
    const ownMemberId = logMembers.find((member) => member.nodeId === nodeId)?.member;
    // Transfer leadership before this node is removed or demoted, so that the others do not have to wait for an
    // election timeout.
    if (nextChange.type !== 'add-voter' && nextChange.member === ownMemberId) {
      await tryTransferLeadership(log, { to: null, timeoutMs: changeTimeoutMs }, this.logger);
      return;
    }
    this.logger.info(`membership: ${nextChange.type} ${nextChange.member}`);
    const change = { type: 'change', changes: [nextChange], transition: 'auto' } as const;
    await log.changeMembership(change, { deadlineMs: performance.now() + changeTimeoutMs });
    this.tasks.wake();
  }

  /**
   * Logs the changes that would endanger the quorum. A node may join by itself while a voter is dead, and a voter may
   * have failed since an administrator's change was committed.
   */
  #logBlocked(changes: readonly MemberChange[]): void {
    const blocked = changes.map(({ type, member }) => `${type} ${member}`).join(', ');
    if (blocked !== '' && blocked !== this.#lastLoggedBlockedChanges)
      this.logger.warn(`membership: ${blocked} is blocked until the unreachable voters are restarted or removed`);
    this.#lastLoggedBlockedChanges = blocked;
  }

  /** Ignores requests from an earlier term, which a new leader also sees while it catches up on the log. */
  #transferLeadership(to: string | null, requestedTerm: number): void {
    const { log, sharesDatabase } = this.node;
    const { role, term } = log.status();
    // With a shared database, the replica that received the request transfers the lease.
    if (sharesDatabase || role !== 'leader' || term !== requestedTerm) return;
    void tryTransferLeadership(log, { to, timeoutMs: changeTimeoutMs }, this.logger);
  }
}
