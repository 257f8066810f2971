import BTree from 'sorted-btree';
import { RowCursor, RowStore, type Slot, type VisitedRow } from './row-store';
import {
  endOfPrefix,
  hasNull,
  isTooLongToIndex,
  keyOf,
  nextString,
  prefixOf,
  type TableDefinition,
  type VersionedRow,
} from './table-definition';

/** Compares strings in UTF-16 order, which is the same on every node. */
const compareStrings = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

interface UniqueIndex {
  readonly name: string;
  readonly columns: readonly string[];
  readonly slots: Map<string, Slot>;
}

interface Index {
  readonly columns: readonly string[];
  readonly slots: BTree<string, Slot>;
}

/** A range of encoded primary keys that start with `prefix` and come after `after`. */
export interface KeyRange {
  readonly prefix?: string;
  readonly after?: string | undefined;
}

/**
 * The rows of one current table and their indexes. It knows nothing about commands; a transaction calls `set` and
 * `remove`. An update that leaves the indexed columns unchanged touches no index, and iterating an index needs no key
 * lookups.
 *
 * Each row has a slot, which is its fixed position in the `RowStore`, and all indexes map to slots. A non-unique index is
 * a B-tree whose keys are the encoded index value followed by the primary key.
 */
export class Table<Row extends VersionedRow = VersionedRow> {
  readonly #store = new RowStore<Row>();
  readonly #byKey = new Map<string, Slot>();
  readonly #keys = new BTree<string, Slot>(undefined, compareStrings);
  /** The `modIndex` of the row in each slot, or 0 for an empty slot. */
  readonly #modIndexBySlot: number[] = [];
  readonly #uniqueIndexes: readonly UniqueIndex[];
  readonly #indexes: ReadonlyMap<string, Index>;
  readonly #indexedColumns: readonly string[];
  /** For each of the `cachedIndexes`, the rows of each value that has any. An array is replaced, and never changed. */
  readonly #cachedRows: ReadonlyMap<string, Map<string, readonly Row[]>>;

  constructor(readonly definition: TableDefinition<Row, string>) {
    const { key, unique, indexes } = definition;
    this.#indexedColumns = [...new Set([key, ...Object.values(unique), ...Object.values(indexes)].flat())];
    this.#uniqueIndexes = Object.entries(definition.unique).map(([name, columns]) => ({
      name,
      columns,
      slots: new Map(),
    }));
    this.#indexes = new Map(
      Object.entries(definition.indexes).map(([name, columns]) => [
        name,
        { columns, slots: new BTree(undefined, compareStrings) },
      ]),
    );
    this.#cachedRows = new Map(definition.cachedIndexes?.map((name) => [name, new Map()]));
  }

  get size(): number {
    return this.#byKey.size;
  }

  get(key: string): Row | undefined {
    // Many tables are empty, and looking up a new string means hashing it.
    return this.#byKey.size === 0 ? undefined : this.#rowAt(this.#byKey.get(key));
  }

  byUnique(name: string, value: string): Row | undefined {
    const index = this.#uniqueIndexes.find((unique) => unique.name === name);
    if (!index) throw new Error(`table ${this.definition.name} has no unique index ${name}`);
    return this.#rowAt(index.slots.get(value));
  }

  /** Yields all rows in key order, starting after the key `after`. */
  *rows(after?: string): Generator<Row> {
    if (this.size === 0) return;
    for (const [key, slot] of this.#keys.entries(after, [])) if (key !== after) yield this.#store.at(slot);
  }

  /** Yields the rows whose index columns equal `value` and whose primary key is in the range, in key order. */
  *byIndex(name: string, value: string, range?: KeyRange): Generator<Row> {
    for (const { row } of this.walk(name, value, range)) yield row;
  }

  /** Like `byIndex` without a range, but faster for one of the `cachedIndexes`. */
  list(name: string, value: string): Iterable<Row> {
    const rowsByValue = this.#cachedRows.get(name);
    return rowsByValue ? (rowsByValue.get(value) ?? []) : this.byIndex(name, value);
  }

  /** Like `byIndex`, for readers that rarely need the row itself. Does not compare keys while iterating. */
  *walk(name: string, value: string, range: KeyRange = {}): Generator<VisitedRow<Row>> {
    const { slots } = this.#index(name);
    if (slots.size === 0) return;
    const { low, high } = boundsOf(value, range);
    if (low >= high) return;
    const end = slots.getPairOrNextHigher(high)?.[1];
    const cursor = new RowCursor(this.#store);
    for (const [, slot] of slots.entries(low, [])) {
      if (slot === end) return;
      cursor.slot = slot;
      yield cursor;
    }
  }

  /**
   * Yields the rows that changed after this index, in an order that differs between nodes. Skipping a row costs one
   * number comparison, so 100,000 rows take a fraction of a millisecond.
   */
  *changedAfter(index: number): Generator<Row> {
    for (let slot = 0; slot < this.#modIndexBySlot.length; slot++)
      if ((this.#modIndexBySlot[slot] ?? 0) > index) yield this.#store.at(slot);
  }

  /** Returns the name of a unique index in which another row already has this row's values. */
  findUniqueConflict(row: Row): string | undefined {
    if (this.#uniqueIndexes.length === 0) return undefined;
    const existingSlot = this.#byKey.get(this.keyOf(row));
    return this.#uniqueIndexes.find(({ columns, slots }) => {
      if (hasNull(row, columns)) return false;
      const other = slots.get(keyOf(row, columns));
      return other !== undefined && other !== existingSlot;
    })?.name;
  }

  /** Returns the name of an indexed column whose value is too long for a PostgreSQL index. */
  findOversizedColumn(row: Row): string | undefined {
    return this.#indexedColumns.find((column) => {
      const value: unknown = row[column];
      return typeof value === 'string' && isTooLongToIndex(value);
    });
  }

  set(row: Row): Row | undefined {
    const key = this.keyOf(row);
    const existingSlot = this.#byKey.get(key);
    const before = this.#rowAt(existingSlot);
    const slot = existingSlot ?? this.#add(key, row);
    if (existingSlot !== undefined) this.#store.replace(existingSlot, row);
    this.#modIndexBySlot[slot] = row.modIndex;
    for (const index of this.#uniqueIndexes) {
      if (before !== undefined && hasEqualValues(index.columns, before, row)) continue;
      if (before !== undefined) removeFromUnique(index, before, slot);
      if (!hasNull(row, index.columns)) index.slots.set(keyOf(row, index.columns), slot);
    }
    for (const { columns, slots } of this.#indexes.values()) {
      if (before !== undefined && hasEqualValues(columns, before, row)) continue;
      if (before !== undefined) slots.delete(prefixOf(keyOf(before, columns)) + key);
      slots.set(prefixOf(keyOf(row, columns)) + key, slot);
    }
    if (before !== undefined) this.#refreshCachedRows(before);
    this.#refreshCachedRows(row);
    return before;
  }

  remove(key: string): Row | undefined {
    const slot = this.#byKey.get(key);
    if (slot === undefined) return undefined;
    const row = this.#store.at(slot);
    this.#store.remove(slot);
    this.#modIndexBySlot[slot] = 0;
    this.#byKey.delete(key);
    this.#keys.delete(key);
    for (const index of this.#uniqueIndexes) removeFromUnique(index, row, slot);
    for (const { columns, slots } of this.#indexes.values()) slots.delete(prefixOf(keyOf(row, columns)) + key);
    this.#refreshCachedRows(row);
    return row;
  }

  keyOf(row: Row): string {
    return keyOf(row, this.definition.key);
  }

  #add(key: string, row: Row): Slot {
    const slot = this.#store.add(row);
    this.#byKey.set(key, slot);
    this.#keys.set(key, slot);
    return slot;
  }

  /** Rebuilds the arrays that contain this row, or that did before it changed. */
  #refreshCachedRows(row: Row): void {
    if (this.#cachedRows.size === 0) return;
    for (const [name, rowsByValue] of this.#cachedRows) {
      const value = keyOf(row, this.#index(name).columns);
      const rows = [...this.byIndex(name, value)];
      if (rows.length > 0) rowsByValue.set(value, rows);
      else rowsByValue.delete(value);
    }
  }

  #rowAt(slot: Slot | undefined): Row | undefined {
    return slot === undefined ? undefined : this.#store.at(slot);
  }

  #index(name: string): Index {
    const index = this.#indexes.get(name);
    if (!index) throw new Error(`table ${this.definition.name} has no index ${name}`);
    return index;
  }
}

/** Checks the slot first, because another row may have taken the value within the same command. */
function removeFromUnique({ columns, slots }: UniqueIndex, row: object, slot: Slot): void {
  const value = keyOf(row, columns);
  if (slots.get(value) === slot) slots.delete(value);
}

function hasEqualValues(columns: readonly string[], a: object, b: object): boolean {
  const [one, other] = [a as Readonly<Record<string, unknown>>, b as Readonly<Record<string, unknown>>];
  return columns.every((column) => one[column] === other[column]);
}

/** Returns the index range from `low` (inclusive) to `high` (exclusive). */
function boundsOf(value: string, { prefix = '', after }: KeyRange): { low: string; high: string } {
  const start = prefixOf(value);
  const low = after === undefined || after < prefix ? start + prefix : nextString(start + after);
  return { low, high: endOfPrefix(start + prefix) };
}
