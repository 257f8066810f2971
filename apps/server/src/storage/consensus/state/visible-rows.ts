import type { HiddenRows } from './hidden-rows';
import type { VisitedRow } from './row-store';
import { encodeKey, type VersionedRow } from './table-definition';
import type { ListOptions, TableView } from './table-view';

/** A view of a table that omits soft-deleted rows. While nothing is hidden, it adds only one comparison per access. */
export class VisibleRows implements TableView<VersionedRow> {
  constructor(
    private readonly unfiltered: TableView<VersionedRow>,
    private readonly name: string,
    private readonly hidden: HiddenRows,
  ) {}

  get size(): number {
    return this.hidden.mayHide(this.name) ? [...this.all()].length : this.unfiltered.size;
  }

  get(...key: readonly string[]): VersionedRow | undefined {
    return this.#ifVisible(this.unfiltered.get(...key));
  }

  find(unique: string, ...values: readonly string[]): VersionedRow | undefined {
    return this.#ifVisible(this.unfiltered.find(unique, ...values));
  }

  all(options?: ListOptions): Iterable<VersionedRow> {
    return this.#visibleAmong(this.unfiltered.all(options));
  }

  list(index: string, values: readonly string[], options?: ListOptions): Iterable<VersionedRow> {
    const rows = (): Iterable<VersionedRow> => this.unfiltered.list(index, values, options);
    return this.#visibleForValue(index, values, rows, (row) => row);
  }

  walk(index: string, values: readonly string[], options?: ListOptions): Iterable<VisitedRow<VersionedRow>> {
    const rows = (): Iterable<VisitedRow<VersionedRow>> => this.unfiltered.walk(index, values, options);
    return this.#visibleForValue(index, values, rows, ({ row }) => row);
  }

  changedAfter(index: number): Iterable<VersionedRow> {
    return this.#visibleAmong(this.unfiltered.changedAfter(index));
  }

  #ifVisible(row: VersionedRow | undefined): VersionedRow | undefined {
    return row !== undefined && this.hidden.mayHide(this.name) && this.hidden.isHidden(this.name, row)
      ? undefined
      : row;
  }

  #visibleAmong(rows: Iterable<VersionedRow>): Iterable<VersionedRow> {
    return this.hidden.mayHide(this.name) ? this.#filter(rows, (row) => row) : rows;
  }

  /**
   * Skips the per-row check if the index value decides visibility. For example, a project's configs are all hidden or
   * all visible.
   */
  #visibleForValue<Item>(
    index: string,
    values: readonly string[],
    rows: () => Iterable<Item>,
    rowOf: (item: Item) => VersionedRow,
  ): Iterable<Item> {
    if (!this.hidden.mayHide(this.name)) return rows();
    const isHidden = this.hidden.isValueHidden(this.name, index, encodeKey(values));
    if (isHidden === undefined) return this.#filter(rows(), rowOf);
    return isHidden ? [] : rows();
  }

  *#filter<Item>(rows: Iterable<Item>, rowOf: (item: Item) => VersionedRow): Generator<Item> {
    for (const item of rows) if (!this.hidden.isHidden(this.name, rowOf(item))) yield item;
  }
}
