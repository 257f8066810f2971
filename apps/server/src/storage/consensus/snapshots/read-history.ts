import type { DataSource, QueryRunner } from 'typeorm';
import {
  type LayoutColumn,
  layoutOf,
  quote,
  rowReader,
  selectList,
  type TableLayout,
} from '../../database/table-layout';
import type { TableDefinition } from '../state/table-definition';
import { rowTexts } from './snapshot-lines';

/**
 * Limits for one part of the history, which always has at least one row. They are low because serializing and sending
 * a part blocks the event loop, and therefore all writes. A single value can be as large as a mebibyte.
 */
const maxRows = 500;
const maxBytes = 512 * 1024;

export interface HistoryPart {
  readonly lines: string;
  /** The cursor for the next part, or null if this is the last. */
  readonly next: string | null;
}

export interface IndexRange {
  readonly after: number;
  readonly upTo: number;
}

interface Cursor {
  readonly table: string;
  /** The key of the last row, as strings. Empty at the start of a table. */
  readonly key: readonly string[];
}

/**
 * Returns the append-only tables. Their rows in an index range change only by redaction, so a snapshot can read them
 * without a long transaction: its receiver would apply the same redactions later.
 */
export const historyTables = (
  tables: readonly TableDefinition<object, string>[],
): readonly TableDefinition<object, string>[] =>
  tables.filter(({ kind, name }) => kind === 'history' && name !== 'command_outcomes');

/** Reads the next rows with `after` < index <= `upTo`, starting at the cursor, table by table in key order. */
export async function readHistory(
  dataSource: DataSource,
  tables: readonly TableDefinition<object, string>[],
  range: IndexRange,
  cursor: string | null,
  runner?: QueryRunner,
): Promise<HistoryPart> {
  const orderedTables = historyTables(tables);
  const { table: name, key } =
    cursor === null ? { table: orderedTables[0]?.name ?? '', key: [] } : (JSON.parse(cursor) as Cursor);
  const tablePosition = orderedTables.findIndex((table) => table.name === name);
  const table = orderedTables[tablePosition];
  if (!table) return { lines: '', next: null };
  const layout = layoutOf(dataSource, table.entity);
  const select = <Row>(selectColumns: string, count: number): Promise<Row[]> =>
    dataSource.query<Row[]>(...buildPageQuery(layout, selectColumns, range, key, count), runner);
  const sizes = await select<{ size: number }>(sizeOf(layout), maxRows);
  const rowCount = countThatFits(sizes);
  const records = await select<Record<string, unknown>>(selectList(layout), rowCount);
  const rows = records.map(rowReader(layout));
  const lines = [...rowTexts(name, rows)].join('');
  if (rowCount < sizes.length || sizes.length === maxRows) {
    const last = rows.at(-1) as Readonly<Record<string, unknown>>;
    return { lines, next: JSON.stringify({ table: name, key: table.key.map((column) => String(last[column])) }) };
  }
  const nextTable = orderedTables[tablePosition + 1];
  return { lines, next: nextTable ? JSON.stringify({ table: nextTable.name, key: [] }) : null };
}

/** Returns how many rows fit in `maxBytes`, but at least one. */
function countThatFits(sizes: readonly { readonly size: number }[]): number {
  let bytes = 0;
  const firstExcluded = sizes.findIndex(({ size }, n) => {
    bytes += size;
    return n > 0 && bytes > maxBytes;
  });
  return firstExcluded < 0 ? sizes.length : firstExcluded;
}

/** Builds the SQL for a row's size in bytes. PostgreSQL knows the length of a text value without reading it. */
const sizeOf = ({ columns }: TableLayout): string =>
  `${columns
    .filter(({ type }) => type === 'text')
    .map(({ name }) => `coalesce(octet_length(${quote(name)}), 0)`)
    .join(' + ')} AS size`;

function buildPageQuery(
  layout: TableLayout,
  selectColumns: string,
  { after, upTo }: IndexRange,
  key: readonly string[],
  count: number,
): [text: string, values: unknown[]] {
  const index = quote(indexColumn(layout.columns).name);
  const names = layout.key.map(({ name }) => quote(name)).join(', ');
  const values = layout.key.map(({ type }, n) => `$${n + 3}::${type}`).join(', ');
  const afterCursor = key.length > 0 ? `AND (${names}) > (${values})` : '';
  const text = `SELECT ${selectColumns} FROM ${quote(layout.name)}
      WHERE ${index} > $1 AND ${index} <= $2 ${afterCursor} ORDER BY ${names} LIMIT ${count}`;
  return [text, [after, upTo, ...key]];
}

/** Returns the column that holds the log index at which the row was written. */
function indexColumn(columns: readonly LayoutColumn[]): LayoutColumn {
  const column = columns.find(({ property }) => property === 'index' || property === 'modIndex');
  if (!column) throw new Error('a history table has no log index column');
  return column;
}
