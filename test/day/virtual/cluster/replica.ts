import type { DomainEvents } from '../../../../apps/server/src/storage/consensus/domain-events';
import type { AppliedEntry, StateMachine } from '../../../../apps/server/src/storage/consensus/state-machine';
import { memberId } from '../../../../libs/raft/src/identity';
import type { VirtualProcess } from '../system/scheduler';
import type { VirtualLog } from './virtual-log';

/** The usual time since a node last confirmed its state with the leader. */
const confirmedAgeMs = 50;

export const incarnation = 'first';

/** Takes the place of the server's `ConsensusNode`, with the members that `ConsensusService` uses. */
export class Replica {
  readonly isStarted = true;
  readonly isBelowFloor = false;
  readonly sharesDatabase = false;
  readonly lastLostIndex = 0;
  readonly observation = { onBarrier: () => undefined };
  readonly persister = { isBlocked: false, status: () => ({ lastError: null }), findUnstorable: () => undefined };
  readonly issuedIndexes = { describeForeignIndex: () => undefined };
  readonly applied = { value: 0 };
  // One object has the members of these three parts of a node.
  readonly log = this;
  readonly barrier = this;
  readonly clock = this;
  readonly #members: readonly object[];
  readonly #proposals = new Map<number, (result: AppliedEntry) => void>();
  readonly #listeners: ((applied: AppliedEntry) => void)[] = [];
  readonly #waiters: (() => void)[] = [];

  constructor(
    private readonly process: VirtualProcess,
    private readonly shared: VirtualLog,
    readonly machine: StateMachine,
    private readonly events: DomainEvents,
  ) {
    this.#members = shared.nodeIds.map((nodeId) => ({ nodeId, member: memberId(nodeId, incarnation), role: 'voter' }));
    // Like a node that loads its state at startup, it emits no events for the entries that it has missed.
    for (const entry of shared.entries.slice(machine.position.index)) machine.apply(entry);
    this.applied.value = machine.position.index;
    process.onExit(shared.onCommit(() => process.after(0, () => this.#applyCommitted())));
  }

  get now(): number {
    return this.process.scheduler.wallClockMs;
  }

  get ageMs(): number {
    const { leaderId, leaderLostAt } = this.shared;
    return leaderId === null ? this.process.scheduler.now - leaderLostAt : confirmedAgeMs;
  }

  get isLeader(): boolean {
    return this.shared.leaderId === this.process.name;
  }

  status() {
    const { term, leaderId } = this.shared;
    return {
      nodeId: this.process.name,
      role: this.isLeader ? 'leader' : 'follower',
      term,
      leaderId,
      members: this.#members,
    };
  }

  onApplied(listener: (applied: AppliedEntry) => void): void {
    this.#listeners.push(listener);
  }

  isLostIndex(): boolean {
    return false;
  }

  async waitForFlush(): Promise<void> {}

  async waitForIndex({ level }: { readonly level: string }): Promise<number> {
    if (level === 'linearizable') await this.confirm();
    return this.applied.value;
  }

  async isAheadOfAll(index: number): Promise<boolean> {
    if (index > this.applied.value) await this.confirm();
    return index > this.applied.value;
  }

  /** Waits until there is a leader, and this node has applied all entries. */
  async confirm(): Promise<void> {
    while (this.shared.leaderId === null || this.applied.value < this.shared.entries.length)
      await new Promise<void>((resolve) => this.#waiters.push(resolve));
  }

  async propose(data: Uint8Array): Promise<{ index: number; result: AppliedEntry }> {
    await this.confirm();
    const index = this.shared.commit(data);
    return { index, result: await new Promise((resolve) => this.#proposals.set(index, resolve)) };
  }

  #applyCommitted(): void {
    for (const entry of this.shared.entries.slice(this.applied.value)) {
      const applied = this.machine.apply(entry);
      this.shared.recordApplied(applied);
      this.events.publish(applied.events);
      for (const listener of this.#listeners) listener(applied);
      this.applied.value = entry.index;
      this.#proposals.get(entry.index)?.(applied);
      this.#proposals.delete(entry.index);
    }
    for (const wake of this.#waiters.splice(0)) wake();
  }
}
