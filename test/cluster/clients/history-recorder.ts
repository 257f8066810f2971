import type { IndexedChange, LocalRead } from '../checker/local-reads';
import type { Action, Operation, Outcome } from '../checker/operation';
import type { AcknowledgedChangeset, PossibleDeletion, SnapshotRead } from '../checker/snapshot-reads';

export interface PendingCall {
  readonly client: string;
  readonly key: string;
  readonly action: Action;
  readonly called: number;
  readonly calledMs: number;
}

/** Records the operations of all clients in this process in one total order. */
export class HistoryRecorder {
  readonly #operations: Operation[] = [];
  readonly #localReads: LocalRead[] = [];
  readonly #changes: IndexedChange[] = [];
  readonly #changesets: AcknowledgedChangeset[] = [];
  readonly #wholeReads: SnapshotRead[] = [];
  /** The logical time at which each deletion returned. */
  readonly #deletions = new Map<PendingCall, number>();
  readonly #startedAt = performance.now();
  /** A logical clock that ticks on every call and return, so that no two share a timestamp. */
  #logicalTime = 0;

  begin(client: string, key: string, action: Action): PendingCall {
    const call = { client, key, action, called: this.#logicalTime++, calledMs: this.#nowMs() };
    if (action.type === 'delete') this.#deletions.set(call, Infinity);
    return call;
  }

  /** Do not call this for operations that definitely failed. */
  end(call: PendingCall, node: string, outcome: Outcome, index: number | null): void {
    const operation = this.#complete(call, node, outcome);
    this.#operations.push(operation);
    if (this.#deletions.has(call) && outcome.type === 'done') this.#deletions.set(call, operation.returned);
    else if (outcome.type !== 'unknown') this.#deletions.delete(call);
    if (outcome.type === 'done' && index !== null) this.#changes.push({ operation, index });
  }

  /** Records a local read, which is checked against its own guarantees instead of linearizability. */
  endLocal(
    call: PendingCall & { readonly action: { readonly type: 'read' } },
    node: string,
    outcome: Outcome,
    guarantees: Omit<LocalRead, keyof Operation>,
  ): void {
    this.#localReads.push({ ...this.#complete(call, node, outcome), action: call.action, ...guarantees });
  }

  /** Records an acknowledged changeset. The call is that of any of its items. */
  addChangeset({ client, called }: PendingCall, items: AcknowledgedChangeset['items']): void {
    this.#changesets.push({ client, items, called, returned: this.#logicalTime++ });
  }

  /** Returns the logical start time of a read of the whole project. */
  beginWholeRead(): number {
    return this.#logicalTime++;
  }

  addWholeRead(read: Omit<SnapshotRead, 'returned'>): void {
    this.#wholeReads.push({ ...read, returned: this.#logicalTime++ });
  }

  get changesets(): readonly AcknowledgedChangeset[] {
    return this.#changesets;
  }

  get wholeReads(): readonly SnapshotRead[] {
    return this.#wholeReads;
  }

  /** Includes deletions that are still in flight. */
  get deletions(): readonly PossibleDeletion[] {
    return [...this.#deletions].flatMap(([{ key, called, action }, returned]) =>
      action.type === 'delete' ? [{ key, expectedVersion: action.expectedVersion, called, returned }] : [],
    );
  }

  get operations(): readonly Operation[] {
    return this.#operations;
  }

  get localReads(): readonly LocalRead[] {
    return this.#localReads;
  }

  get changes(): readonly IndexedChange[] {
    return this.#changes;
  }

  #complete(call: PendingCall, node: string, outcome: Outcome): Operation {
    const isUnknown = outcome.type === 'unknown';
    const returned = isUnknown ? Infinity : this.#logicalTime++;
    return { ...call, node, outcome, returned, returnedMs: isUnknown ? Infinity : this.#nowMs() };
  }

  #nowMs(): number {
    return performance.now() - this.#startedAt;
  }
}
