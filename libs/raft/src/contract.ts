import type { Configuration } from './configuration';
import type { MemberId } from './identity';
import type { Message } from './messages';
import type { MembershipChange, Proposal, Refused } from './membership-change';
import type { Ready, StorageReceipt } from './ready';
import type { Status } from './status';

/**
 * The interface that a driver calls. Calls must not overlap, and none of them blocks. After each call, while
 * `hasReady()` is true, the driver takes a `Ready`, persists it, sends its messages, applies its entries, and reports
 * back. See DESIGN.md for the rules.
 */
export interface RaftContract {
  /** Advances the logical clock by one tick. The driver decides how long a tick is. */
  tick(): void;
  /** Processes a received message. Messages may be lost, delayed, duplicated or reordered, but not altered. */
  step(message: Message): void;
  /** Atomically appends one or more commands, in order. Only a leader accepts proposals; they are not forwarded. */
  propose(commands: readonly Uint8Array[]): Proposal;
  proposeConfChange(change: MembershipChange): Proposal;
  /** Requests a linearizable read. The result arrives as a `ReadState`, or an aborted read, with this ID. */
  readIndex(): { readonly ok: true; readonly id: number } | Refused;
  transferLeadership(to: MemberId): { readonly ok: true } | Refused;
  /** Starts an election immediately, with a pre-vote if that is enabled. */
  campaign(): void;
  hasReady(): boolean;
  /** Returns the next batch of work. The same work is never returned twice. */
  ready(): Ready;
  /** Reports that the write with this receipt, and all earlier ones, are durable and readable from the storage. */
  markPersisted(receipt: StorageReceipt): void;
  /** Reports that all entries up to `index` have been applied. */
  markApplied(index: number): void;
  /**
   * Calls `markPersisted` and `markApplied` for all of `ready`. For a driver that persists and applies synchronously.
   */
  advance(ready: Ready): void;
  /** Reports that a message to this member was, or may have been, lost. */
  reportUnreachable(member: MemberId): void;
  /**
   * Reports the outcome of a snapshot transfer to this member. Must be called for every snapshot message in a Ready.
   * `index` is the snapshot's index, and is required if two transfers to one member can overlap.
   */
  reportSnapshot(member: MemberId, outcome: 'sent' | 'failed', index?: number): void;
  /**
   * Returns the configuration in effect at `index`, for a snapshot taken there. Undefined if the core no longer has it.
   */
  configurationAt(index: number): Configuration | undefined;
  status(): Status;
}
