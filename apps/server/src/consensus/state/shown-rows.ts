import type { HiddenRows } from './hidden-rows';
import type { PassedRow } from './row-store';
import type { VersionedRow } from './table-definition';
import { encodeKey } from './table-definition';
import type { ListOptions, TableView } from './table-view';

/** A view of a table that omits soft-deleted rows. While nothing is hidden, it adds only one comparison per access. */
export class ShownRows implements TableView<VersionedRow> {
  constructor(
    private readonly whole: TableView<VersionedRow>,
    private readonly name: string,
    private readonly hidden: HiddenRows,
  ) {}

  get size(): number {
    return this.hidden.mayHide(this.name) ? [...this.all()].length : this.whole.size;
  }

  get(...key: readonly string[]): VersionedRow | undefined {
    return this.#shown(this.whole.get(...key));
  }

  find(unique: string, ...values: readonly string[]): VersionedRow | undefined {
    return this.#shown(this.whole.find(unique, ...values));
  }

  all(options?: ListOptions): Iterable<VersionedRow> {
    return this.#shownAmong(this.whole.all(options));
  }

  list(index: string, values: readonly string[], options?: ListOptions): Iterable<VersionedRow> {
    const rows = (): Iterable<VersionedRow> => this.whole.list(index, values, options);
    return this.#ofValue(index, values, rows, (row) => row);
  }

  walk(index: string, values: readonly string[], options?: ListOptions): Iterable<PassedRow<VersionedRow>> {
    const rows = (): Iterable<PassedRow<VersionedRow>> => this.whole.walk(index, values, options);
    return this.#ofValue(index, values, rows, ({ row }) => row);
  }

  changedAfter(index: number): Iterable<VersionedRow> {
    return this.#shownAmong(this.whole.changedAfter(index));
  }

  #shown(row: VersionedRow | undefined): VersionedRow | undefined {
    return row !== undefined && this.hidden.mayHide(this.name) && this.hidden.isHidden(this.name, row)
      ? undefined
      : row;
  }

  #shownAmong(rows: Iterable<VersionedRow>): Iterable<VersionedRow> {
    return this.hidden.mayHide(this.name) ? this.#filter(rows, (row) => row) : rows;
  }

  /**
   * Skips the per-row check if the index value decides visibility. For example, a project's configs are all hidden or
   * all visible.
   */
  #ofValue<Passed>(
    index: string,
    values: readonly string[],
    rows: () => Iterable<Passed>,
    rowOf: (passed: Passed) => VersionedRow,
  ): Iterable<Passed> {
    if (!this.hidden.mayHide(this.name)) return rows();
    const isHidden = this.hidden.isValueHidden(this.name, index, encodeKey(values));
    if (isHidden === undefined) return this.#filter(rows(), rowOf);
    return isHidden ? [] : rows();
  }

  *#filter<Passed>(rows: Iterable<Passed>, rowOf: (passed: Passed) => VersionedRow): Generator<Passed> {
    for (const passed of rows) if (!this.hidden.isHidden(this.name, rowOf(passed))) yield passed;
  }
}
