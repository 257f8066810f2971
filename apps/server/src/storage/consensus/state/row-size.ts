// Estimates the heap memory that rows take. Unlike a reading of the heap, the estimate does not depend on garbage
// collection, and is the same on every node. `npm run bench -- state-size` compares it with measurements.
import type { TableDefinition } from './table-definition';

type Table = TableDefinition<object, string>;
type Columns = Readonly<Record<string, unknown>>;

/** The object, and its entries in the arrays and maps of its table. */
const rowOverheadBytes = 250;
const stringOverheadBytes = 20;
/** Each index also has a copy of the row's key. */
const indexEntryOverheadBytes = 100;
/** The encoding of shorter strings is not checked, because every write measures many of them. */
const minCheckedLength = 64;

/** V8 stores ASCII with one byte per character. One other character can make it use two for the whole string. */
export function textBytes(text: string): number {
  const isAscii = text.length < minCheckedLength || Buffer.byteLength(text) === text.length;
  return isAscii ? text.length : 2 * text.length;
}

export function rowBytes(table: Table, row: object | undefined): number {
  if (!row) return 0;
  const columns = row as Columns;
  let bytes = rowOverheadBytes;
  for (const value of Object.values(columns))
    if (typeof value === 'string') bytes += stringOverheadBytes + textBytes(value);
  let keyLength = 0;
  for (const column of table.key) keyLength += String(columns[column]).length;
  const indexCount = 1 + Object.keys(table.indexes).length + Object.keys(table.unique).length;
  return bytes + indexCount * (indexEntryOverheadBytes + keyLength);
}

/**
 * Returns the growth for which the memory budget can refuse a change. An existing row counts only with its content, so
 * that a rotation, which rewrites other columns of many configs, counts for nothing.
 */
export function budgetedGrowth(table: Table, before: object | undefined, after: object | undefined): number {
  if (!table.budgeted) return 0;
  if (!before || !after) return rowBytes(table, after) - rowBytes(table, before);
  const { contentColumn } = table.budgeted;
  if (contentColumn === undefined) return 0;
  return textBytes(String((after as Columns)[contentColumn])) - textBytes(String((before as Columns)[contentColumn]));
}
