import type { Batch } from './batch';

/** The log does not continue from this replica's applied index, so the state must be reloaded. */
export class StateReloadRequired extends Error {
  override readonly name = 'StateReloadRequired';
}

/** The last entry that was delivered. The next batch must follow it. */
export interface Tail {
  readonly index: number;
  /** The batch ID. Null while only the index is known, because the state tables do not record the batch. */
  readonly batch: number | null;
}

/** Delivers committed batches in order and exactly once, whether this replica appended them or fetched them. */
export class Feed {
  #tail: Tail;
  /** This replica's own batches that are waiting for earlier ones, keyed by the previous batch's ID. */
  readonly #pending = new Map<number, Batch>();

  constructor(
    index: number,
    /** `from` is the batch's first index that has not been delivered yet. */
    private readonly onBatch: (batch: Batch, from: number) => void,
  ) {
    this.#tail = { index, batch: null };
  }

  get tail(): Tail {
    return this.#tail;
  }

  /** Fills in the tail's batch ID if the log ends at the same index. */
  identifyTailBatch({ index, batch }: { readonly index: number; readonly batch: number }): void {
    if (this.#tail.batch !== null || this.#tail.index !== index) return;
    this.#tail = { index, batch };
    this.#deliverPending();
  }

  /** Adds a batch that this replica appended. It is delivered once all earlier batches have been. */
  addAppended(batch: Batch): void {
    if (batch.last <= this.#tail.index) return;
    this.#pending.set(batch.previous, batch);
    this.#deliverPending();
  }

  /**
   * Adds fetched batches, which must be in order and without gaps. Throws StateReloadRequired if they do not follow
   * the tail.
   */
  addFetched(batches: readonly Batch[]): void {
    for (const batch of batches) {
      if (batch.last <= this.#tail.index) continue;
      this.#assertFollowsTail(batch);
      this.#append(batch);
    }
    this.#deliverPending();
  }

  #assertFollowsTail({ first, previous }: Batch): void {
    const { index, batch } = this.#tail;
    if (first > index + 1)
      throw new StateReloadRequired(`the log starts at ${first}, but this replica has applied only up to ${index}`);
    if (batch !== null && (first !== index + 1 || previous !== batch))
      throw new StateReloadRequired(`the log has lost entries that this replica applied, up to index ${index}`);
  }

  #append(batch: Batch): void {
    const from = this.#tail.index + 1;
    this.#tail = { index: batch.last, batch: batch.id };
    this.onBatch(batch, from);
  }

  #deliverPending(): void {
    const { batch } = this.#tail;
    for (let next = batch === null ? undefined : this.#pending.get(batch); next; next = this.#pending.get(next.id))
      this.#append(next);
    for (const [previous, { last }] of this.#pending) if (last <= this.#tail.index) this.#pending.delete(previous);
  }
}
