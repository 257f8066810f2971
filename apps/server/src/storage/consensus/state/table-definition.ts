import type { ObjectLiteral } from 'typeorm';

export type EntityClass<Row> = new () => Row;

/** Every row of the replicated state records the log index that last changed it. */
export interface VersionedRow extends ObjectLiteral {
  readonly modIndex: number;
}

/**
 * A table of the replicated state. Rows are plain objects in the shape of a TypeORM entity, so columns are declared
 * only once. `current` tables are held in memory and included in the state hash. `history` tables are append-only
 * (but see `redactionOf`), stored only in PostgreSQL, and never read by `apply`.
 */
export interface TableDefinition<Row extends object = object, Indexes extends string = string> {
  readonly name: string;
  readonly entity: EntityClass<Row>;
  /** Only for `current` tables; see `defineTable`. */
  readonly originalColumns?: readonly string[];
  readonly kind: 'current' | 'history';
  readonly key: readonly string[];
  readonly unique: Readonly<Record<string, readonly string[]>>;
  readonly indexes: Readonly<Record<Indexes, readonly string[]>>;
  /**
   * Indexes whose rows are also kept in one array per value. That makes `list` a single map lookup, but a write
   * rebuilds its array, so each value must have few rows.
   */
  readonly cachedIndexes?: readonly string[];
  /** False for cluster-specific data, such as members, which is excluded from the state hash. */
  readonly isHashed: boolean;
  /** The table supports soft deletion, so its rows may be listed in `deletions`. */
  readonly isRestorable?: true;
  /**
   * Set for the tables that hold users' data, whose growth the memory budget can refuse (see `budgetedGrowth`). The
   * others only count toward the state's size, so a command that writes none of these always passes.
   */
  readonly budgeted?: { readonly contentColumn?: string };
  /**
   * For a history table whose rows order the removal of values from older history rows. The statement runs in the
   * transaction that inserts the row, whether the row comes from the log or from a snapshot. It must be idempotent, and
   * must not read current tables, which may be ahead of the row.
   */
  redactionOf?(this: void, row: Row): Redaction;
}

export interface Redaction {
  readonly text: string;
  readonly values: readonly string[];
}

/** The columns in which most tables record when and by whom a row was created and last updated. */
export const stamps = ['modIndex', 'createdAt', 'createdBy', 'updatedAt', 'updatedBy'] as const;

type RequiredKeys<Row> = { [Name in keyof Row]-?: object extends Pick<Row, Name> ? never : Name }[keyof Row];

/** Resolves to `Row`, or to an error type that names the added columns that are not optional. */
type CheckedRow<Row, Original extends string> = [Exclude<RequiredKeys<Row>, Original>] extends [never]
  ? Row
  : { readonly 'a column that was added later must be optional': Exclude<RequiredKeys<Row>, Original> };

/** Defines a current table. Rows with equal index values are ordered by primary key. */
export function defineTable<Row extends VersionedRow>() {
  return <const Original extends string, const Indexes extends string = never>(definition: {
    name: string;
    entity: EntityClass<Row> & EntityClass<CheckedRow<Row, Original>>;
    /**
     * The columns that the table had when it was first released, in row order. **Never change this list after a
     * release**: state hashes and stored command results are built from it, and builds with different sets of columns
     * must agree on both. Do not list a column that is added later. Make it nullable and optional (`team?: string`), so
     * that it appears in a row, and affects a hash or a result, only when it has a value.
     */
    originalColumns: readonly Original[];
    key: readonly (keyof Row & string)[];
    /** Unique column combinations. Rows with a null in any of the columns are exempt. */
    unique?: Readonly<Record<string, readonly (keyof Row & string)[]>>;
    indexes?: Readonly<Record<Indexes, readonly (keyof Row & string)[]>>;
    cachedIndexes?: readonly NoInfer<Indexes>[];
    isHashed?: boolean;
    isRestorable?: true;
    budgeted?: { readonly contentColumn?: keyof Row & string };
  }): TableDefinition<Row, Indexes> => ({
    kind: 'current',
    unique: {},
    isHashed: true,
    ...definition,
    indexes: definition.indexes ?? ({} as Record<Indexes, readonly (keyof Row & string)[]>),
  });
}

export function defineHistory<Row extends object>(definition: {
  name: string;
  entity: EntityClass<Row>;
  key: readonly (keyof Row & string)[];
  redactionOf?(this: void, row: Row): Redaction;
}): TableDefinition<Row, never> {
  return { kind: 'history', unique: {}, indexes: {}, isHashed: false, ...definition };
}

/**
 * A reference from one current table to another, enforced by the state machine and by a deferrable foreign key. A
 * reference that contains a null refers to nothing.
 */
export interface ReferenceDefinition<
  Child extends VersionedRow = VersionedRow,
  Parent extends VersionedRow = VersionedRow,
> {
  readonly from: TableDefinition<Child, string>;
  /** An index of `from` on exactly the referencing columns, in the order of the parent's key. */
  readonly index: string;
  readonly to: TableDefinition<Parent, string>;
  readonly onDelete: 'cascade' | 'restrict';
  /**
   * The referencing rows are not restored with their parent: `deleteDependents` deletes them when the parent is
   * soft-deleted.
   */
  readonly deletesImmediately?: true;
}

/** Returns a function that defines a cascading reference to `to`, from any table that has this index. */
export const deletedWith =
  <Parent extends VersionedRow, Index extends string>(to: TableDefinition<Parent, string>, index: Index) =>
  <Child extends VersionedRow>(
    from: TableDefinition<Child, Index>,
    options?: Pick<ReferenceDefinition, 'deletesImmediately'>,
  ): ReferenceDefinition<Child, Parent> => ({ from, index, to, onDelete: 'cascade', ...options });

/** PostgreSQL rejects an index entry larger than a third of a page. Two values of this size fit in one entry. */
export const maxIndexedBytes = 1_024;

/** The first check is a fast path: UTF-8 needs at most three bytes per UTF-16 code unit. */
export const isTooLongToIndex = (text: string): boolean =>
  text.length * 3 > maxIndexedBytes && Buffer.byteLength(text) > maxIndexedBytes;

/** Separates the parts of an encoded key. Safe because text columns never contain NUL. */
const separator = '\u0000';

export function encodeKey(values: readonly unknown[]): string {
  let key = values.length === 0 ? '' : String(values[0]);
  for (let position = 1; position < values.length; position++) key += separator + String(values[position]);
  return key;
}

/**
 * Equivalent to `encodeKey` on these columns, but without an intermediate array, because every row access calls it. An
 * added column that is missing from the row counts as null.
 */
export function keyOf(row: object, columns: readonly string[]): string {
  const record = row as Readonly<Record<string, unknown>>;
  let key = String(record[columns[0] ?? ''] ?? null);
  for (let position = 1; position < columns.length; position++)
    key += separator + String(record[columns[position] ?? ''] ?? null);
  return key;
}

export function hasNull(row: object, columns: readonly string[]): boolean {
  const record = row as Readonly<Record<string, unknown>>;
  return columns.some((column) => record[column] === null || record[column] === undefined);
}

/**
 * Estimates the cost of deleting a row: updating its indexes and hashing its strings. The result determines how many
 * rows a command deletes per batch, so all builds must compute the same value.
 */
export function weightOf(row: object): number {
  let weight = 1_000;
  for (const value of Object.values(row)) if (typeof value === 'string') weight += value.length;
  return weight;
}

/** Returns the prefix shared by all longer keys that start with this key. */
export const prefixOf = (key: string): string => key + separator;

/** Returns the next string in UTF-16 order. */
export const nextString = (text: string): string => text + '\u0000';

/**
 * Returns the first string, in UTF-16 order, after all strings with this prefix. One always exists for a prefix from
 * `prefixOf`.
 */
export function endOfPrefix(prefix: string): string {
  let length = prefix.length;
  while (prefix.charCodeAt(length - 1) === 0xffff) length -= 1;
  return prefix.slice(0, length - 1) + String.fromCharCode(prefix.charCodeAt(length - 1) + 1);
}
