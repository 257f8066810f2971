import { type MemberId, nodeOf, type SoftState } from '@config-guardian/raft';
import type { Leadership } from '../replicated-log';

/** Tracks the current leader according to the core, and notifies listeners of changes. */
export class LeaderView {
  leads = false;
  leader: MemberId | null = null;
  role: SoftState['role'] = 'follower';
  term = 0;
  /** The term in which the leader asked this member to take over (TimeoutNow). */
  transferTerm: number | null = null;
  /** How many times this member was elected other than through a leadership transfer. */
  takeovers = 0;
  private readonly listeners: ((leadership: Leadership) => void)[] = [];

  get leaderId(): string | null {
    return this.leader === null ? null : nodeOf(this.leader);
  }

  onChange(listener: (leadership: Leadership) => void): void {
    this.listeners.push(listener);
  }

  /** Updates the view from the core's state. Returns true if anything changed. */
  update({ role, leader }: SoftState, term: number): boolean {
    const leads = role === 'leader';
    const hasChanged = leads !== this.leads || leader !== this.leader || term !== this.term;
    if (leads && !this.leads && this.transferTerm !== term - 1) this.takeovers += 1;
    [this.role, this.leads, this.leader, this.term] = [role, leads, leader, term];
    if (hasChanged) for (const listener of this.listeners) listener({ leads, leaderId: this.leaderId, term });
    return hasChanged;
  }
}
