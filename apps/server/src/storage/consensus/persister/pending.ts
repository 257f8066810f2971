import type { DataSource } from 'typeorm';
import { layoutOf } from '../../database/table-layout';
import type { PendingRow } from './queue';
import { findUnstorableValue } from './storable';
import { PersisterTable } from './table';
import type { AppliedEntry } from '../state-machine';
import type { RowChange } from '../state/transaction';
import type { TableDefinition } from '../state/table-definition';

/** The memory that a queued row uses apart from its strings: the object, its queue slot and small values. */
const rowOverheadBytes = 400;

/** Converts applied changes to rows to write, rejects rows that cannot be stored, and estimates their size. */
export class PendingRows {
  readonly #tables: ReadonlyMap<string, PersisterTable>;

  constructor(dataSource: DataSource, tables: readonly TableDefinition<object, string>[]) {
    this.#tables = new Map(
      tables.map(({ name, kind, entity, redactionOf }) => [
        name,
        new PersisterTable(layoutOf(dataSource, entity), kind, redactionOf),
      ]),
    );
  }

  of(applied: readonly AppliedEntry[]): { readonly rows: readonly PendingRow[]; readonly bytes: number } {
    const rows = applied.flatMap(({ changes }) => changes.map((change) => this.#toPendingRow(change)));
    return {
      rows,
      bytes: rows.reduce((sum, pending) => sum + estimateBytes(pending), rowOverheadBytes * applied.length),
    };
  }

  /** Returns the reason why the database could not store these changes, or undefined. Used in a command's dry run. */
  findUnstorable(changes: readonly RowChange[]): string | undefined {
    for (const { table, after } of changes) {
      const reason = after && findUnstorableValue(this.#table(table.name).layout, after);
      if (reason !== undefined) return reason;
    }
    return undefined;
  }

  #toPendingRow(change: RowChange): PendingRow {
    const table = this.#table(change.table.name);
    const row = change.after ?? change.before;
    if (!row) throw new Error(`a change to ${table.name} has no row`);
    const reason = this.findUnstorable([change]);
    if (reason !== undefined) {
      throw new Error(
        `the state contains a row that the database cannot store: ${reason}. The command should have been rejected.`,
      );
    }
    // History rows are written only once and many are queued at a time, so they need no key.
    const key = table.kind === 'history' ? '' : change.key;
    return { table, key, row, deleted: change.after === undefined };
  }

  #table(name: string): PersisterTable {
    const table = this.#tables.get(name);
    if (!table) throw new Error(`table ${name} is unknown to the persister`);
    return table;
  }
}

/** Estimates how much memory a queued row uses. */
export function estimateBytes({ table, row }: Pick<PendingRow, 'table' | 'row'>): number {
  let bytes = rowOverheadBytes;
  for (const { property, type } of table.layout.columns) {
    const value = (row as Readonly<Record<string, unknown>>)[property];
    if (type === 'text' && typeof value === 'string') bytes += 2 * value.length;
  }
  return bytes;
}
