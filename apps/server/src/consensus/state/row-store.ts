/** A row's index in the store. It stays the same until the row is deleted. */
export type Place = number;

/** The current row of an iteration. The object is reused for the next row, so copy anything that you need to keep. */
export interface PassedRow<Row> {
  readonly row: Row;
  /** A value that a reader derived from the row and cached. It is cleared when the row changes. */
  memo: string | undefined;
}

/**
 * Stores a table's rows in arrays, and indexes refer to rows by slot. An updated row keeps its slot, and an iteration
 * that does not need the rows never loads them from memory.
 */
export class RowStore<Row> {
  readonly #rows: (Row | undefined)[] = [];
  readonly #memos: (string | undefined)[] = [];
  readonly #free: Place[] = [];

  add(row: Row): Place {
    const place = this.#free.pop() ?? this.#rows.length;
    this.replace(place, row);
    return place;
  }

  at(place: Place): Row {
    const row = this.#rows[place];
    if (row === undefined) throw new Error(`no row in slot ${place}`);
    return row;
  }

  replace(place: Place, row: Row): void {
    this.#rows[place] = row;
    this.#memos[place] = undefined;
  }

  remove(place: Place): void {
    this.#rows[place] = this.#memos[place] = undefined;
    this.#free.push(place);
  }

  memoAt(place: Place): string | undefined {
    return this.#memos[place];
  }

  keepMemo(place: Place, memo: string | undefined): void {
    this.#memos[place] = memo;
  }
}

export class RowCursor<Row> implements PassedRow<Row> {
  place: Place = 0;

  constructor(private readonly rows: RowStore<Row>) {}

  get row(): Row {
    return this.rows.at(this.place);
  }

  get memo(): string | undefined {
    return this.rows.memoAt(this.place);
  }

  set memo(memo: string | undefined) {
    this.rows.keepMemo(this.place, memo);
  }
}
