import type { IndexedChange, LocalRead } from '../checker/local-reads';
import type { Action, Operation, Outcome } from '../checker/operation';
import type { AcknowledgedChangeset, PossibleDeletion, WholeRead } from '../checker/whole-reads';

export interface Begun {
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
  readonly #wholeReads: WholeRead[] = [];
  /** The logical time at which each deletion returned. */
  readonly #deletions = new Map<Begun, number>();
  readonly #began = performance.now();
  /** A logical clock that ticks on every call and return, so that no two share a timestamp. */
  #moments = 0;

  begin(client: string, key: string, action: Action): Begun {
    const begun = { client, key, action, called: this.#moments++, calledMs: this.#nowMs() };
    if (action.type === 'delete') this.#deletions.set(begun, Infinity);
    return begun;
  }

  /** Do not call this for operations that definitely failed. */
  end(begun: Begun, node: string, outcome: Outcome, index: number | null): void {
    const operation = this.#ended(begun, node, outcome);
    this.#operations.push(operation);
    if (this.#deletions.has(begun) && outcome.type === 'done') this.#deletions.set(begun, operation.returned);
    else if (outcome.type !== 'unknown') this.#deletions.delete(begun);
    if (outcome.type === 'done' && index !== null) this.#changes.push({ operation, index });
  }

  /** Records a local read, which is checked against its own guarantees instead of linearizability. */
  endLocal(
    begun: Begun & { readonly action: { readonly type: 'read' } },
    node: string,
    outcome: Outcome,
    promise: Omit<LocalRead, keyof Operation>,
  ): void {
    this.#localReads.push({ ...this.#ended(begun, node, outcome), action: begun.action, ...promise });
  }

  /** Records an acknowledged changeset. The call is that of any of its items. */
  addChangeset({ client, called }: Begun, items: AcknowledgedChangeset['items']): void {
    this.#changesets.push({ client, items, called, returned: this.#moments++ });
  }

  /** Returns the logical start time of a read of the whole project. */
  beginWholeRead(): number {
    return this.#moments++;
  }

  addWholeRead(read: Omit<WholeRead, 'returned'>): void {
    this.#wholeReads.push({ ...read, returned: this.#moments++ });
  }

  get changesets(): readonly AcknowledgedChangeset[] {
    return this.#changesets;
  }

  get wholeReads(): readonly WholeRead[] {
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

  #ended(begun: Begun, node: string, outcome: Outcome): Operation {
    const isUnknown = outcome.type === 'unknown';
    const returned = isUnknown ? Infinity : this.#moments++;
    return { ...begun, node, outcome, returned, returnedMs: isUnknown ? Infinity : this.#nowMs() };
  }

  #nowMs(): number {
    return performance.now() - this.#began;
  }
}
