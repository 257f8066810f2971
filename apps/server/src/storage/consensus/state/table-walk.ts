import type { TableView } from './table-view';

/**
 * Iterates over a table repeatedly in small steps. Each step resumes after the last row and wraps around at the end, so
 * a larger table takes more steps but not longer ones.
 */
export class TableWalk<Row extends object> {
  #after: string | undefined;

  constructor(
    private readonly rowsPerStep: number,
    private readonly keyOf: (row: Row) => string,
  ) {}

  /** False when the next step starts a new pass. */
  get isInProgress(): boolean {
    return this.#after !== undefined;
  }

  /** Returns the next rows. `shouldStop` is called after each row and can end the step early. */
  next(table: Pick<TableView<Row>, 'all'>, shouldStop: (row: Row) => boolean = () => false): readonly Row[] {
    const rows: Row[] = [];
    for (const row of table.all({ after: this.#after })) {
      rows.push(row);
      if (!shouldStop(row) && rows.length < this.rowsPerStep) continue;
      this.#after = this.keyOf(row);
      return rows;
    }
    this.#after = undefined;
    return rows;
  }
}
