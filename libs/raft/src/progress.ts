import type { Inflights } from './inflights';

/**
 * How the leader replicates to a member.
 * - `probe`: the last matching index is unknown, so one message is sent at a time.
 * - `replicate`: it is known, so messages are pipelined within the window.
 * - `snapshot`: the member needs compacted entries, so nothing is sent until the snapshot has arrived.
 */
export type ProgressState = 'probe' | 'replicate' | 'snapshot';

/** The leader's view of one member's progress. Invariant: `match < next`. */
export class Progress {
  state: ProgressState = 'probe';
  /** The member's log durably matches the leader's up to this index. */
  match = 0;
  pendingSnapshot = 0;
  /** True if the member has responded since the last quorum check. */
  recentActive = false;
  /** In the `probe` state, true while a probe is unanswered. */
  paused = false;
  /**
   * The member answered a heartbeat but lacks entries. Those in flight may have been lost, so the leader sends an empty
   * append to check.
   */
  needsEmptyAppend = false;
  /** The highest commit index that the member can have learned from the messages sent to it. */
  sentCommit = 0;

  constructor(
    public next: number,
    readonly inflights: Inflights,
  ) {}

  becomeProbe(): void {
    const next = Math.max(this.match, this.pendingSnapshot) + 1;
    this.become('probe', next);
  }

  becomeReplicate(): void {
    this.become('replicate', this.match + 1);
  }

  becomeSnapshot(index: number): void {
    this.become('snapshot', index + 1);
    this.pendingSnapshot = index;
    this.sentCommit = index;
  }

  abandonSnapshot(): void {
    this.pendingSnapshot = 0;
    this.becomeProbe();
  }

  /** Records a sent message with `count` entries starting at `next`, totalling `size` bytes, and this commit index. */
  recordSent(count: number, size: number, commit: number): void {
    const last = this.next + count - 1;
    this.sentCommit = Math.max(this.sentCommit, Math.min(commit, last));
    this.needsEmptyAppend = false;
    if (this.state === 'probe') {
      this.paused = true;
    } else if (count > 0) {
      this.next = last + 1;
      this.inflights.add(last, size);
    }
  }

  /** Returns true if the member has not yet been sent the latest commit index that it could use. */
  canBumpCommit(commit: number): boolean {
    return Math.min(commit, this.next - 1) > this.sentCommit;
  }

  /** Returns false for a stale acknowledgement. */
  acknowledge(index: number): boolean {
    if (index <= this.match) return false;
    this.match = index;
    this.next = Math.max(this.next, index + 1);
    this.paused = false;
    return true;
  }

  /** Handles a rejected append after `index`. A stale rejection is ignored. */
  reject(index: number, hint: number): void {
    if (this.state === 'replicate') {
      if (index > this.match) this.becomeProbe();
      return;
    }
    if (this.state === 'snapshot' || this.next - 1 !== index) return;
    this.rewind(Math.max(Math.min(index, hint + 1), this.match + 1));
    this.paused = false;
  }

  private become(state: ProgressState, next: number): void {
    this.state = state;
    this.pendingSnapshot = 0;
    this.paused = false;
    this.needsEmptyAppend = false;
    this.inflights.clear();
    this.rewind(next);
  }

  private rewind(next: number): void {
    this.next = next;
    this.sentCommit = Math.min(this.sentCommit, next - 1);
  }
}
