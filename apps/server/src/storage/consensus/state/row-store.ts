/** A row's index in the store. It stays the same until the row is deleted. */
export type Slot = number;

/** The current row of an iteration. The object is reused for the next row, so copy anything that you need to keep. */
export interface VisitedRow<Row> {
  readonly row: Row;
  /** A value that a reader derived from the row and cached. It is cleared when the row changes. */
  memo: string | undefined;
}

/**
 * Stores a table's rows in an array, so that indexes can refer to rows by slot. An updated row keeps its slot, and an
 * iteration that does not need the rows never loads them from memory.
 */
export class RowStore<Row> {
  readonly #rows: (Row | undefined)[] = [];
  readonly #memos: (string | undefined)[] = [];
  readonly #free: Slot[] = [];

  add(row: Row): Slot {
    const slot = this.#free.pop() ?? this.#rows.length;
    this.replace(slot, row);
    return slot;
  }

  at(slot: Slot): Row {
    const row = this.#rows[slot];
    if (row === undefined) throw new Error(`no row in slot ${slot}`);
    return row;
  }

  replace(slot: Slot, row: Row): void {
    this.#rows[slot] = row;
    this.#memos[slot] = undefined;
  }

  remove(slot: Slot): void {
    this.#rows[slot] = this.#memos[slot] = undefined;
    this.#free.push(slot);
  }

  memoAt(slot: Slot): string | undefined {
    return this.#memos[slot];
  }

  setMemo(slot: Slot, memo: string | undefined): void {
    this.#memos[slot] = memo;
  }
}

/** Points at one slot at a time, so that an iteration allocates no object per row. */
export class RowCursor<Row> implements VisitedRow<Row> {
  slot: Slot = 0;

  constructor(private readonly rows: RowStore<Row>) {}

  get row(): Row {
    return this.rows.at(this.slot);
  }

  get memo(): string | undefined {
    return this.rows.memoAt(this.slot);
  }

  set memo(memo: string | undefined) {
    this.rows.setMemo(this.slot, memo);
  }
}
