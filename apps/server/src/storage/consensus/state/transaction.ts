import { reject } from '../../../common/problems/rejected';
import type { DomainEvent } from '../domain-event';
import { shapeRow } from './row-shape';
import type { VisitedRow } from './row-store';
import type { State, StateView } from './state';
import type { Table } from './table';
import {
  encodeKey,
  hasNull,
  keyOf,
  maxIndexedBytes,
  type TableDefinition,
  type VersionedRow,
  weightOf,
} from './table-definition';
import type { ListOptions, TableView } from './table-view';

/** A command's change to one row. A history row has no `before`, and a deleted row has no `after`. */
export interface RowChange {
  readonly table: TableDefinition<object, string>;
  readonly key: string;
  readonly before: object | undefined;
  readonly after: object | undefined;
}

export interface WritableTable<Row extends object, Indexes extends string> extends TableView<Row, Indexes> {
  /**
   * Inserts or replaces a row. Referenced rows must exist and unique values must be free; `apply` checks both first.
   * Rejects a string that is too long for a database index, although API validation should already have caught it.
   */
  put(row: Row): Row;
  /** Deletes the row and cascades to rows that reference it. Throws if a restricting reference remains. */
  delete(...key: readonly string[]): void;
}

export interface WritableState extends StateView {
  of<Row extends VersionedRow, Indexes extends string>(
    table: TableDefinition<Row, Indexes>,
  ): WritableTable<Row, Indexes>;
  /**
   * Deletes one batch (a few milliseconds' worth) of the rows that would cascade from this row, including hidden ones.
   * Returns true if more may remain.
   */
  deleteChildBatch<Row extends VersionedRow>(table: TableDefinition<Row, string>, ...key: readonly string[]): boolean;
  /** Deletes the rows, including hidden ones, that reference this row and must not outlive even its soft deletion. */
  deleteDependents<Row extends VersionedRow>(table: TableDefinition<Row, string>, ...key: readonly string[]): void;
  append<Row extends object>(history: TableDefinition<Row, never>, row: Row): void;
  emit(event: DomainEvent): void;
  /** Raises the cluster version. Never lowers it. */
  raiseClusterVersion(version: number): void;
}

/**
 * The batch size for `deleteChildBatch`, in characters (see `weightOf`). It affects what commands do, so it can change
 * only with new command versions.
 */
const maxDeleteBatchWeight = 400_000;

/**
 * A table as a command sees and changes it. This is a class because V8 creates a hidden class for each object literal
 * with a getter, which retains everything the object references (here, every row of the command) until the next major
 * garbage collection.
 */
class TransactionTable<Row extends object, Indexes extends string> implements WritableTable<Row, Indexes> {
  constructor(
    private readonly view: TableView<Row, Indexes>,
    readonly put: (row: Row) => Row,
    private readonly remove: (key: string) => void,
  ) {}

  get size(): number {
    return this.view.size;
  }

  get(...key: readonly string[]): Row | undefined {
    return this.view.get(...key);
  }

  find(unique: string, ...values: readonly string[]): Row | undefined {
    return this.view.find(unique, ...values);
  }

  /** Returns a copy, because `apply` may change the table while iterating over it. */
  all(options?: ListOptions): Iterable<Row> {
    return [...this.view.all(options)];
  }

  list(index: Indexes, values: readonly string[], options?: ListOptions): Iterable<Row> {
    return [...this.view.list(index, values, options)];
  }

  walk(index: Indexes, values: readonly string[], options?: ListOptions): Iterable<VisitedRow<Row>> {
    return this.view.walk(index, values, options);
  }

  changedAfter(index: number): Iterable<Row> {
    return this.view.changedAfter(index);
  }

  delete(...key: readonly string[]): void {
    this.remove(encodeKey(key));
  }
}

/**
 * The changes of one command. They are written directly to the tables, with an undo log, so that reads inside `apply`
 * use the same indexes as all other reads. No other code can see uncommitted changes, because `apply` is synchronous
 * and `discard` undoes them before it returns.
 */
export class Transaction implements WritableState {
  readonly #undoLog: (() => void)[] = [];
  readonly #changes = new Map<string, RowChange>();
  readonly #events: DomainEvent[] = [];
  readonly #tables = new Map<string, object>();

  constructor(private readonly state: State) {}

  get changes(): readonly RowChange[] {
    return [...this.#changes.values()].filter((change) => change.before !== undefined || change.after !== undefined);
  }

  get clusterVersion(): number {
    return this.state.clusterVersion;
  }

  raiseClusterVersion(version: number): void {
    const before = this.state.clusterVersion;
    if (version <= before) return;
    this.state.clusterVersion = version;
    this.#undoLog.push(() => (this.state.clusterVersion = before));
  }

  get events(): readonly DomainEvent[] {
    return this.#events;
  }

  of<Row extends VersionedRow, Indexes extends string>(
    definition: TableDefinition<Row, Indexes>,
  ): WritableTable<Row, Indexes> {
    let table = this.#tables.get(definition.name) as WritableTable<Row, Indexes> | undefined;
    if (!table) this.#tables.set(definition.name, (table = this.#tableOf(definition)));
    return table;
  }

  withDeleted<Row extends VersionedRow, Indexes extends string>(
    definition: TableDefinition<Row, Indexes>,
  ): TableView<Row, Indexes> {
    return this.state.withDeleted(definition);
  }

  deleteChildBatch<Row extends VersionedRow>(
    { name }: TableDefinition<Row, string>,
    ...key: readonly string[]
  ): boolean {
    let weight = 0;
    // Sort by table name, because the order of features may differ between builds.
    const cascades = this.state.references
      .filter(({ to, onDelete }) => to.name === name && onDelete === 'cascade')
      .sort((a, b) => (a.from.name < b.from.name ? -1 : 1));
    for (const { from, index } of cascades) {
      const children = this.state.table(from.name);
      const keys: string[] = [];
      for (const child of children.byIndex(index, encodeKey(key))) {
        if (weight >= maxDeleteBatchWeight) break;
        weight += weightOf(child);
        keys.push(children.keyOf(child));
      }
      for (const child of keys) this.#delete(children, child);
      if (weight >= maxDeleteBatchWeight) return true;
    }
    return false;
  }

  deleteDependents<Row extends VersionedRow>({ name }: TableDefinition<Row, string>, ...key: readonly string[]): void {
    for (const { from, index, to, deletesImmediately } of this.state.references) {
      if (to.name !== name || !deletesImmediately) continue;
      const children = this.state.table(from.name);
      for (const child of [...children.byIndex(index, encodeKey(key))]) this.#delete(children, children.keyOf(child));
    }
  }

  #tableOf<Row extends VersionedRow, Indexes extends string>(
    definition: TableDefinition<Row, Indexes>,
  ): WritableTable<Row, Indexes> {
    const table = this.state.table(definition.name) as unknown as Table<Row>;
    return new TransactionTable(
      this.state.of(definition),
      (row) => this.#put(table, row),
      (key) => this.#delete(table as unknown as Table, key),
    );
  }

  append<Row extends object>(history: TableDefinition<Row, never>, row: Row): void {
    const key = keyOf(row, history.key);
    this.#changes.set(`${history.name}\u0000${key}`, {
      table: history as unknown as TableDefinition<object, string>,
      key,
      before: undefined,
      after: row,
    });
  }

  emit(event: DomainEvent): void {
    this.#events.push(event);
  }

  /** Adds the changes to the state's hash and size. Each row is hashed once, no matter how often the command wrote it. */
  commit(): void {
    for (const { table, before, after } of this.changes) {
      if (table.kind === 'current') this.state.recordChange(table, before, after);
    }
    this.#undoLog.length = 0;
  }

  discard(): void {
    for (const undo of this.#undoLog.reverse()) undo();
    this.#undoLog.length = 0;
    this.#changes.clear();
    this.#events.length = 0;
  }

  #put<Row extends VersionedRow>(table: Table<Row>, input: Row): Row {
    const row = shapeRow(table.definition, input);
    // The dry run normally catches an oversized value. It misses one if it rejected the command for another reason,
    // which no longer holds when the command is applied.
    const oversizedColumn = table.findOversizedColumn(row);
    if (oversizedColumn)
      reject('validation-failed', `The value of ${oversizedColumn} is longer than ${maxIndexedBytes} bytes.`);
    const conflict = table.findUniqueConflict(row);
    if (conflict) throw new Error(`the unique index ${conflict} of ${table.definition.name} already holds this value`);
    for (const reference of this.state.referencesFrom(table.definition.name)) {
      const columns = reference.from.indexes[reference.index] ?? [];
      if (hasNull(row, columns)) continue;
      const parent = keyOf(row, columns);
      if (!this.state.table(reference.to.name).get(parent)) {
        throw new Error(`a row of ${table.definition.name} refers to a missing row of ${reference.to.name}`);
      }
    }
    const key = table.keyOf(row);
    const before = table.set(row);
    this.#record(table as unknown as Table, key, before, row);
    return row;
  }

  #delete(table: Table, key: string): void {
    if (!table.get(key)) throw new Error(`cannot delete a missing row of ${table.definition.name}`);
    for (const reference of this.state.references) {
      if (reference.to.name !== table.definition.name) continue;
      const children = this.state.table(reference.from.name);
      for (const child of [...children.byIndex(reference.index, key)]) {
        if (reference.onDelete === 'restrict') {
          throw new Error(`a row of ${table.definition.name} is still referred to by ${reference.from.name}`);
        }
        this.#delete(children, children.keyOf(child));
      }
    }
    this.#record(table, key, table.remove(key), undefined);
  }

  #record(table: Table, key: string, before: VersionedRow | undefined, after: VersionedRow | undefined): void {
    const { definition } = table;
    this.#undoLog.push(() => {
      if (before) table.set(before);
      else table.remove(key);
    });
    const id = `${definition.name}\u0000${key}`;
    const earlierChange = this.#changes.get(id);
    this.#changes.set(id, { table: definition, key, before: earlierChange ? earlierChange.before : before, after });
  }
}
