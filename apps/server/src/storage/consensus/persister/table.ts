import { type LayoutColumn, quote, type TableLayout } from '../../database/table-layout';
import { textArray } from './text-array';

/** A bulk statement, with one array parameter per column. */
export interface BulkStatement {
  readonly text: string;
  readonly values: readonly (string | Buffer)[];
}

/** Builds bulk statements for one table. Each statement's SQL is generated once. */
export class PersisterTable {
  /** Long strings come last, because the driver copies everything before them whenever its buffer grows. */
  readonly #columns: readonly LayoutColumn[];
  readonly #upsert: string;
  readonly #insert: string;
  readonly #delete: string;

  constructor(
    readonly layout: TableLayout,
    readonly kind: 'current' | 'history',
    readonly redactionOf?: (row: object) => BulkStatement,
  ) {
    const { key } = layout;
    const columns = [...layout.columns].sort((a, b) => Number(mayBeLong(a)) - Number(mayBeLong(b)));
    this.#columns = columns;
    const name = quote(layout.name);
    const names = columns.map((column) => quote(column.name)).join(', ');
    const updates = columns
      .filter((column) => !column.primary)
      .map((column) => `${quote(column.name)} = EXCLUDED.${quote(column.name)}`);
    this.#insert = `INSERT INTO ${name} (${names}) SELECT * FROM unnest(${arrayPlaceholders(columns)})`;
    this.#upsert = `${this.#insert} ON CONFLICT (${key.map((column) => quote(column.name)).join(', ')}) DO UPDATE SET ${updates.join(', ')}`;
    const matches = key.map((column, position) => `stored.${quote(column.name)} = deleted.k${position}`).join(' AND ');
    const aliases = key.map((_, position) => `k${position}`).join(', ');
    this.#delete = `DELETE FROM ${name} AS stored USING unnest(${arrayPlaceholders(key)}) AS deleted(${aliases}) WHERE ${matches}`;
  }

  get name(): string {
    return this.layout.name;
  }

  /**
   * History rows are inserted, never upserted: an existing row means that another process wrote it, which must fail.
   */
  write(rows: readonly object[]): BulkStatement {
    const text = this.kind === 'history' ? this.#insert : this.#upsert;
    return { text, values: this.#columns.map((column) => toArrayParameter(column, rows)) };
  }

  /** Skips rows that already exist. Used when the same history can arrive from two sources. */
  writeMissing(rows: readonly object[]): BulkStatement {
    return { ...this.write(rows), text: `${this.#insert} ON CONFLICT DO NOTHING` };
  }

  delete(rows: readonly object[]): BulkStatement {
    return { text: this.#delete, values: this.layout.key.map((column) => toArrayParameter(column, rows)) };
  }
}

const mayBeLong = ({ type, indexed }: LayoutColumn): boolean => type === 'text' && !indexed;

const arrayPlaceholders = (columns: readonly LayoutColumn[]): string =>
  columns.map(({ type }, position) => `$${position + 1}::${type}[]`).join(', ');

/** Only strings need escaping. PostgreSQL parses all other values from their text form. */
function toArrayParameter({ property, toDatabase, type }: LayoutColumn, rows: readonly object[]): string | Buffer {
  const elements = rows.map((row) => {
    const raw = (row as Readonly<Record<string, unknown>>)[property];
    const value = toDatabase ? toDatabase(raw) : raw;
    return value === null || value === undefined ? null : String(value);
  });
  return type === 'text' ? textArray(elements) : `{${elements.map((element) => element ?? 'NULL').join(',')}}`;
}
