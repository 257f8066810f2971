import type { Configuration } from './configuration';
import type { RaftContract } from './contract';
import { campaign } from './election';
import type { MemberId } from './identity';
import { reportSnapshot, reportUnreachable } from './acknowledgement';
import { propose, proposeConfChange, releaseUncommitted, transferLeadership } from './leader';
import type { MembershipChange, Proposal, Refused } from './membership-change';
import type { Message } from './messages';
import { type RaftOptions, withDefaults } from './options';
import { flush, onLogPersisted, step, tick } from './raft';
import { RaftState } from './raft-state';
import type { Ready, SoftState, StorageReceipt } from './ready';
import { type Status, statusOf } from './status';
import type { HardState } from './storage';

/** Messages that may be sent once the write with this sequence number is durable. */
interface AfterWrite {
  readonly sequence: number;
  readonly messages: readonly Message[];
}

/** One member of a Raft group, with no thread, clock or disk of its own. See `RaftContract` for the API. */
export class RawNode implements RaftContract {
  private readonly raft: RaftState;
  private reportedHardState: HardState;
  private reportedSoftState: SoftState;
  /** The sequence number of the last write handed out. */
  private sequence = 0;
  /** The sequence number of the last durable write. */
  private durableSequence = 0;
  private afterWrites: AfterWrite[] = [];

  constructor(options: RaftOptions) {
    this.raft = new RaftState(withDefaults(options));
    this.reportedHardState = this.hardState();
    this.reportedSoftState = this.softState();
  }

  tick(): void {
    tick(this.raft);
  }

  step(message: Message): void {
    step(this.raft, message);
  }

  propose(commands: readonly Uint8Array[]): Proposal {
    return propose(this.raft, commands);
  }

  proposeConfChange(change: MembershipChange): Proposal {
    return proposeConfChange(this.raft, change);
  }

  readIndex(): { readonly ok: true; readonly id: number } | Refused {
    return this.raft.reads.request();
  }

  transferLeadership(to: MemberId): { readonly ok: true } | Refused {
    return transferLeadership(this.raft, to);
  }

  campaign(): void {
    campaign(this.raft, this.raft.settings.preVote ? 'pre-vote' : 'vote');
  }

  hasReady(): boolean {
    const { raft } = this;
    return (
      raft.dirty ||
      raft.outbox.length > 0 ||
      raft.messagesAfterWrite.length > 0 ||
      raft.reads.hasResults() ||
      raft.reads.needsRound() ||
      raft.reads.hasUnsent() ||
      raft.log.unstable.hasNextWrite() ||
      raft.log.hasNextCommitted(raft.settings.maxApplyingSize) ||
      this.hasNewHardState() ||
      this.hasNewSoftState()
    );
  }

  ready(): Ready {
    const { raft } = this;
    this.sendIfDurable();
    flush(raft);
    const softState = this.takeSoftState();
    const termOrVoteChanged = this.mustPersistTerm();
    const hardState = this.takeHardState();
    const snapshot = raft.log.unstable.nextSnapshot();
    const entries = raft.log.unstable.nextEntries();
    const mustSync = termOrVoteChanged || snapshot !== null || entries.length > 0;
    const receipt = mustSync ? this.takeWrite() : null;
    this.deferUntilWritten();
    const committed = raft.log.nextCommitted(raft.settings.maxApplyingSize);
    releaseUncommitted(raft, committed);
    const messages = raft.outbox;
    raft.outbox = [];
    return {
      softState,
      hardState,
      entries,
      snapshot,
      mustSync,
      receipt,
      messages,
      committed,
      ...raft.reads.takeResults(),
    };
  }

  markPersisted(receipt: StorageReceipt): void {
    const { raft } = this;
    if (receipt.sequence <= this.durableSequence || receipt.sequence > this.sequence) return;
    this.durableSequence = receipt.sequence;
    const installed = raft.log.unstable.markPersisted(receipt.sequence);
    if (installed !== null) raft.log.appliedTo(installed.index);
    onLogPersisted(raft);
    while (this.afterWrites.length > 0 && this.afterWrites[0]!.sequence <= this.durableSequence) {
      this.deliver(this.afterWrites.shift()!.messages);
    }
  }

  markApplied(index: number): void {
    this.raft.log.appliedTo(index);
  }

  advance(ready: Ready): void {
    if (ready.receipt !== null) this.markPersisted(ready.receipt);
    const last = ready.committed.at(-1);
    if (last !== undefined) this.markApplied(last.index);
  }

  reportUnreachable(member: MemberId): void {
    reportUnreachable(this.raft, member);
  }

  reportSnapshot(member: MemberId, outcome: 'sent' | 'failed', index?: number): void {
    reportSnapshot(this.raft, member, outcome, index);
  }

  configurationAt(index: number): Configuration | undefined {
    return this.raft.history.at(index);
  }

  status(): Status {
    return statusOf(this.raft);
  }

  /**
   * Sends the messages that wait for the disk immediately if everything is already durable. Loops because this member's
   * own vote may make it leader, which queues more such messages.
   */
  private sendIfDurable(): void {
    const { raft } = this;
    while (raft.messagesAfterWrite.length > 0 && this.durableSequence === this.sequence && !this.mustWrite()) {
      const messages = raft.messagesAfterWrite;
      raft.messagesAfterWrite = [];
      this.deliver(messages);
    }
  }

  /**
   * Defers the remaining messages until the latest write is durable, because everything they refer to is in that write
   * or an earlier one.
   */
  private deferUntilWritten(): void {
    const { raft } = this;
    if (raft.messagesAfterWrite.length === 0) return;
    this.afterWrites.push({ sequence: this.sequence, messages: raft.messagesAfterWrite });
    raft.messagesAfterWrite = [];
  }

  private deliver(messages: readonly Message[]): void {
    for (const message of messages) {
      if (message.to === this.raft.id) step(this.raft, message);
      else this.raft.send(message);
    }
  }

  private mustWrite(): boolean {
    return this.mustPersistTerm() || this.raft.log.unstable.hasNextWrite();
  }

  private takeWrite(): StorageReceipt {
    const { log } = this.raft;
    this.sequence++;
    log.unstable.acceptInProgress(this.sequence);
    return { sequence: this.sequence, index: log.lastIndex(), term: log.lastTerm() };
  }

  private mustPersistTerm(): boolean {
    return this.raft.term !== this.reportedHardState.term || this.raft.vote !== this.reportedHardState.vote;
  }

  private hasNewHardState(): boolean {
    return this.mustPersistTerm() || this.raft.log.committed !== this.reportedHardState.commit;
  }

  private takeHardState(): HardState | null {
    if (!this.hasNewHardState()) return null;
    this.reportedHardState = this.hardState();
    return this.reportedHardState;
  }

  private hardState(): HardState {
    return { term: this.raft.term, vote: this.raft.vote, commit: this.raft.log.committed };
  }

  private hasNewSoftState(): boolean {
    return this.raft.role !== this.reportedSoftState.role || this.raft.leader !== this.reportedSoftState.leader;
  }

  private takeSoftState(): SoftState | null {
    if (!this.hasNewSoftState()) return null;
    this.reportedSoftState = this.softState();
    return this.reportedSoftState;
  }

  private softState(): SoftState {
    return { role: this.raft.role, leader: this.raft.leader };
  }
}
