import type { TableLayout } from '../../../../apps/server/src/storage/database/table-layout';
import type { Schema, StoredRow, Transaction } from './tables';

export interface QueryResult {
  readonly rows: Record<string, unknown>[];
  readonly rowCount: number;
}

/** A server error, in the shape that the driver reports it. */
export class ServerError extends Error {
  readonly severity = 'ERROR';

  constructor(
    readonly code: string,
    message: string,
  ) {
    super(message);
  }
}

export type Values = readonly unknown[];
export type Execute = (transaction: Transaction, values: Values) => QueryResult;
export interface StatementHandler {
  readonly pattern: RegExp;
  compile(match: RegExpExecArray, schema: Schema): Execute;
}

export const withRowCount = (rowCount: number): QueryResult => ({ rows: [], rowCount });

/** Converts a stored row to a driver row, using the statement's column aliases. */
export function createRowReader(layout: TableLayout, list: string): (row: StoredRow) => Record<string, unknown> {
  const columns = [...list.matchAll(/"(\w+)" AS "(\w+)"/g)].map(([, name, property]) => {
    const type = layout.columns.find((column) => column.name === name)?.type;
    if (type === undefined) throw new Error(`${layout.name} has no column ${name}`);
    return { name: name!, property: property!, type };
  });
  return (row) =>
    Object.fromEntries(columns.map(({ name, property, type }) => [property, parseValue(type, row[name]!)]));
}

function parseValue(type: string, text: string | null): unknown {
  if (text === null) return null;
  if (type === 'integer') return Number(text);
  if (type === 'boolean') return text === 'true';
  return type === 'timestamptz' ? new Date(text) : text;
}
