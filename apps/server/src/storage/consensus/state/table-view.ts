import type { VisitedRow } from './row-store';

export interface ListOptions {
  /** Returns only rows whose next key part starts with this string. */
  readonly prefix?: string;
  /** The encoded key to start after. */
  readonly after?: string | undefined;
}

/** Read access to a table's current rows, excluding soft-deleted ones. */
export interface TableView<Row extends object, Indexes extends string = string> {
  /** The number of rows. Reading it scans the whole table while any soft deletion exists. */
  readonly size: number;
  get(...key: readonly string[]): Row | undefined;
  /** Returns the row whose unique columns have these values. */
  find(unique: string, ...values: readonly string[]): Row | undefined;
  /** Returns all rows in key order. */
  all(options?: ListOptions): Iterable<Row>;
  /** Returns the rows whose index columns have these values, in key order. */
  list(index: Indexes, values: readonly string[], options?: ListOptions): Iterable<Row>;
  /** Like `list`, for readers that cache a value derived from each row. */
  walk(index: Indexes, values: readonly string[], options?: ListOptions): Iterable<VisitedRow<Row>>;
  /**
   * Returns the rows that changed after this log index. Their order differs between nodes, so `apply` must not depend
   * on it.
   */
  changedAfter(index: number): Iterable<Row>;
}
