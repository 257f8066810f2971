export interface SnapshotPosition {
  readonly index: number;
  readonly term: number;
}

/**
 * One part of the history, which is the content of the append-only tables. `next` is the cursor for the following
 * part.
 */
export interface HistoryPart {
  readonly chunk: Uint8Array;
  readonly next: string | null;
}

/** Transfers the state between nodes. Implemented by the owner of the state and the database. */
export interface StateSnapshots {
  /** Writes the database's current tables to files in `directory`. Resolves with the position of their state. */
  take(directory: string): Promise<SnapshotPosition>;
  /**
   * Returns one part of the history with `after` < index <= `upTo`. Start with a null `cursor`; `next` is null on the
   * last part.
   */
  history(after: number, upTo: number, cursor: string | null): Promise<HistoryPart>;
  /**
   * Replaces the state and the database with the contents of `directory`: the files from `take`, plus all history
   * chunks in the file `history`. The database changes in one synchronously committed transaction, and the state is
   * then swapped atomically.
   */
  install(directory: string, snapshot: SnapshotPosition & { readonly membership: string }): Promise<void>;
}
