import { newestClusterVersion, release } from '../../../common/release';
import { HiddenRows } from './hidden-rows';
import { RowHash } from './row-hash';
import { shapeRow } from './row-shape';
import { rowBytes } from './row-size';
import { VisibleRows } from './visible-rows';
import { type KeyRange, Table } from './table';
import { encodeKey, type ReferenceDefinition, type TableDefinition, type VersionedRow } from './table-definition';
import type { ListOptions, TableView } from './table-view';

/** Read access to the replicated state. */
export interface StateView {
  /** The highest version that all members of the cluster support. Rules that differ between builds depend on it. */
  readonly clusterVersion: number;
  of<Row extends VersionedRow, Indexes extends string>(table: TableDefinition<Row, Indexes>): TableView<Row, Indexes>;
  /** Like `of`, but includes soft-deleted rows. For rules that must keep those rows valid in case they are restored. */
  withDeleted<Row extends VersionedRow, Indexes extends string>(
    table: TableDefinition<Row, Indexes>,
  ): TableView<Row, Indexes>;
}

/** The current rows of every registered table, and their running hash. Changed only through a `Transaction`. */
export class State implements StateView {
  readonly hash = new RowHash();
  readonly #hidden: HiddenRows;
  #bytes = 0;
  #deletedBytes: number | undefined;
  #clusterVersion = 1;
  readonly #tables = new Map<string, Table>();
  readonly #referencesFrom = new Map<string, readonly ReferenceDefinition[]>();
  readonly #views = new Map<string, TableView<object>>();
  readonly #unfilteredViews = new Map<string, TableView<object>>();

  constructor(
    readonly definitions: readonly TableDefinition<object, string>[],
    readonly references: readonly ReferenceDefinition[],
  ) {
    for (const definition of definitions) {
      if (definition.kind === 'history') continue;
      const table = new Table(definition as unknown as TableDefinition<VersionedRow, string>);
      this.#tables.set(definition.name, table);
      this.#referencesFrom.set(
        definition.name,
        references.filter(({ from }) => from.name === definition.name),
      );
    }
    this.#hidden = new HiddenRows(this.#tables, references);
    for (const [name, table] of this.#tables) {
      const unfiltered = viewOf(table);
      this.#unfilteredViews.set(name, unfiltered);
      this.#views.set(name, new VisibleRows(unfiltered, name, this.#hidden));
    }
  }

  /** The estimated memory of all rows, including soft-deleted ones. `apply` must never depend on it. */
  get bytes(): number {
    return this.#bytes;
  }

  /** The memory of the budgeted rows of deleted projects and schemas. The first call after a change scans the rows. */
  get deletedBytes(): number {
    this.#deletedBytes ??= this.#measureDeletedRows();
    return this.#deletedBytes;
  }

  #measureDeletedRows(): number {
    let bytes = 0;
    for (const [name, table] of this.#tables) {
      if (!table.definition.budgeted || !this.#hidden.mayHide(name)) continue;
      for (const row of table.rows()) if (this.#hidden.isHidden(name, row)) bytes += rowBytes(table.definition, row);
    }
    return bytes;
  }

  get clusterVersion(): number {
    return this.#clusterVersion;
  }

  /** Throws if this build is too old, because it must not continue with commands that it does not support. */
  set clusterVersion(version: number) {
    if (version > newestClusterVersion)
      throw new Error(
        `the cluster runs at cluster version ${version}, but this build (${release}) supports up to ` +
          `${newestClusterVersion}: start a newer build`,
      );
    this.#clusterVersion = version;
  }

  of<Row extends VersionedRow, Indexes extends string>(table: TableDefinition<Row, Indexes>): TableView<Row, Indexes> {
    return requireView(this.#views, table);
  }

  withDeleted<Row extends VersionedRow, Indexes extends string>(
    table: TableDefinition<Row, Indexes>,
  ): TableView<Row, Indexes> {
    return requireView(this.#unfilteredViews, table);
  }

  table(name: string): Table {
    const table = this.#tables.get(name);
    if (!table) throw new Error(`table ${name} is not registered as a current table`);
    return table;
  }

  referencesFrom(name: string): readonly ReferenceDefinition[] {
    return this.#referencesFrom.get(name) ?? [];
  }

  get tables(): Iterable<Table> {
    return this.#tables.values();
  }

  /** Loads a row at startup or from a snapshot. */
  load(name: string, row: VersionedRow): void {
    const table = this.table(name);
    const loaded = shapeRow(table.definition, row);
    this.recordChange(table.definition, table.set(loaded), loaded);
  }

  /** Updates the hash and the size for a change that is final. */
  recordChange(table: TableDefinition<object, string>, before: object | undefined, after: object | undefined): void {
    this.hash.change(table, before, after);
    this.#bytes += rowBytes(table, after) - rowBytes(table, before);
    this.#deletedBytes = undefined;
  }
}

function requireView<Row extends VersionedRow, Indexes extends string>(
  views: ReadonlyMap<string, TableView<object>>,
  { name }: TableDefinition<Row, Indexes>,
): TableView<Row, Indexes> {
  const view = views.get(name);
  if (!view) throw new Error(`table ${name} is not registered as a current table`);
  return view as unknown as TableView<Row, Indexes>;
}

function viewOf(table: Table): TableView<VersionedRow> {
  return {
    get size() {
      return table.size;
    },
    get: (...key) => table.get(encodeKey(key)),
    find: (unique, ...values) => table.byUnique(unique, encodeKey(values)),
    all: (options) => table.rows(options?.after),
    list: (index, values, options) =>
      options
        ? table.byIndex(index, encodeKey(values), rangeOf(values, options))
        : table.list(index, encodeKey(values)),
    walk: (index, values, options) => table.walk(index, encodeKey(values), rangeOf(values, options)),
    changedAfter: (index) => table.changedAfter(index),
  };
}

const rangeOf = (values: readonly string[], { prefix = '', after }: ListOptions = {}): KeyRange => ({
  prefix: prefix === '' ? '' : encodeKey([...values, prefix]),
  after,
});
