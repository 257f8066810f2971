import { createRegistry } from '../../../../apps/server/src/node/app/features';
import { newestClusterVersion } from '../../../../apps/server/src/common/release';
import { type AppliedEntry, StateMachine } from '../../../../apps/server/src/storage/consensus/state-machine';
import type { CommittedEntry } from '../../../../libs/raft-node/src/replicated-log';
import type { Scheduler } from '../system/scheduler';
import { HistoryTables } from './history-tables';

export const registry = createRegistry();

/** Takes the place of consensus. While there is a leader, it commits each entry immediately. */
export class VirtualLog {
  readonly history = new HistoryTables();
  readonly entries: CommittedEntry[] = [];
  term = 0;
  leaderId: string | null = null;
  /** When the last leader failed. */
  leaderLostAt = 0;
  readonly #listeners = new Set<() => void>();
  readonly #appliedListeners: ((applied: AppliedEntry) => void)[] = [];
  #firstUnappliedIndex = 1;

  constructor(
    private readonly scheduler: Scheduler,
    readonly nodeIds: readonly string[],
  ) {}

  createMachine(): StateMachine {
    const machine = new StateMachine(registry);
    machine.state.clusterVersion = newestClusterVersion;
    return machine;
  }

  /** Calls the listener for each new entry. Returns a function that removes it. */
  onCommit(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Calls the listener when the first node has applied an entry. */
  onApplied(listener: (applied: AppliedEntry) => void): void {
    this.#appliedListeners.push(listener);
  }

  /** Returns the index of the entry. */
  commit(data: Uint8Array | null): number {
    const index = this.entries.length + 1;
    this.entries.push({ index, term: this.term, at: data ? this.scheduler.wallClockMs : 0, data });
    for (const listener of this.#listeners) listener();
    return index;
  }

  recordApplied(applied: AppliedEntry): void {
    if (applied.index < this.#firstUnappliedIndex) return;
    this.#firstUnappliedIndex = applied.index + 1;
    this.history.append(applied.changes);
    for (const listener of this.#appliedListeners) listener(applied);
  }

  loseLeader(): void {
    this.leaderId = null;
    this.leaderLostAt = this.scheduler.now;
  }

  elect(nodeId: string): void {
    this.term += 1;
    this.leaderId = nodeId;
    this.commit(null);
  }
}
