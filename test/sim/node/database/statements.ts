import type { TableLayout } from '../../../../apps/server/src/storage/database/table-layout';
import { parseArray } from './array-elements';
import {
  createRowReader,
  type Execute,
  ServerError,
  type StatementHandler,
  type Values,
  withRowCount,
} from './statement-handler';
import { metaStatements } from './meta-statements';
import { keyOfRow, type Schema, type StoredRow } from './tables';

const parseColumnNames = (list: string): string[] => [...list.matchAll(/"(\w+)"/g)].map(([, name]) => name!);

function getLayout(schema: Schema, name: string): TableLayout {
  const layout = schema.get(name);
  if (layout === undefined) throw new Error(`the simulated database has no table ${name}`);
  return layout;
}

function rowsOf(names: readonly string[], values: Values): StoredRow[] {
  const columns = names.map((_, at) => parseArray(values[at] as Buffer | string));
  return columns[0]!.map((_, at) => Object.fromEntries(names.map((name, n) => [name, columns[n]![at]!])));
}

const insert: StatementHandler = {
  pattern: /^INSERT INTO "(\w+)" \((.+?)\) SELECT \* FROM unnest\(.+?\)( ON CONFLICT .*)?$/,
  compile([, table, list, conflict = ''], schema) {
    const layout = getLayout(schema, table!);
    const names = parseColumnNames(list!);
    return (transaction, values) => {
      const rows = rowsOf(names, values);
      for (const row of rows) {
        const key = keyOfRow(layout, row);
        const exists = transaction.get(layout.name, key) !== undefined;
        if (exists && conflict === '') throw new ServerError('23505', `duplicate key in ${layout.name}: ${key}`);
        if (!exists || !conflict.includes('DO NOTHING')) transaction.set(layout.name, key, row);
      }
      return withRowCount(rows.length);
    };
  },
};

const remove: StatementHandler = {
  pattern: /^DELETE FROM "(\w+)" AS stored USING unnest\(.+?\) AS deleted/,
  compile([, table], schema) {
    const layout = getLayout(schema, table!);
    return (transaction, values) => {
      const rows = rowsOf(
        layout.key.map(({ name }) => name),
        values,
      );
      for (const row of rows) transaction.set(layout.name, keyOfRow(layout, row), undefined);
      return withRowCount(rows.length);
    };
  },
};

const trim: StatementHandler = {
  pattern: /^DELETE FROM (command_outcomes) WHERE index <= \$1$/,
  compile:
    ([, table]) =>
    (transaction, values) => {
      const deleted = [...transaction.rowsOf(table!)].filter(([, { index }]) => Number(index) <= Number(values[0]));
      for (const [key] of deleted) transaction.set(table!, key, undefined);
      return withRowCount(deleted.length);
    },
};

const clear: StatementHandler = {
  pattern: /^DELETE FROM "?(\w+)"?$/,
  compile:
    ([, table]) =>
    (transaction) => {
      const deleted = [...transaction.rowsOf(table!)];
      for (const [key] of deleted) transaction.set(table!, key, undefined);
      return withRowCount(deleted.length);
    },
};

const peek: StatementHandler = {
  pattern: /^SELECT 1 FROM "(\w+)" LIMIT 1$/,
  compile:
    ([, table]) =>
    (transaction) =>
      withRowCount(transaction.rowsOf(table!).next().done ? 0 : 1),
};

const declare: StatementHandler = {
  pattern: /^DECLARE rows NO SCROLL CURSOR FOR SELECT (.+) FROM "(\w+)" ?(?:WHERE index > (-?\d+) ORDER BY index)?$/,
  compile([, list, table, after], schema) {
    const read = createRowReader(getLayout(schema, table!), list!);
    return (transaction) => {
      let rows = [...transaction.rowsOf(table!)].map(([, row]) => row);
      if (after !== undefined) {
        rows = rows.filter(({ index }) => Number(index) > Number(after));
        rows.sort((a, b) => Number(a.index) - Number(b.index));
      }
      transaction.cursor = { rows: rows.map(read), at: 0 };
      return withRowCount(0);
    };
  },
};

const fetch: StatementHandler = {
  pattern: /^FETCH (\d+) FROM rows$/,
  compile:
    ([, count]) =>
    ({ cursor }) => {
      if (cursor === undefined) throw new ServerError('34000', 'cursor "rows" does not exist');
      const rows = cursor.rows.slice(cursor.at, (cursor.at += Number(count)));
      return { rows, rowCount: rows.length };
    },
};

const close: StatementHandler = { pattern: /^CLOSE rows$/, compile: () => () => withRowCount(0) };

const handlers: readonly StatementHandler[] = [
  ...metaStatements,
  insert,
  remove,
  trim,
  clear,
  peek,
  declare,
  fetch,
  close,
];

/** Implements only the statements that a node sends to its database. */
export class Statements {
  private readonly compiled = new Map<string, Execute>();

  constructor(private readonly schema: Schema) {}

  of(text: string): Execute {
    let execute = this.compiled.get(text);
    if (execute === undefined) this.compiled.set(text, (execute = this.compile(text)));
    return execute;
  }

  private compile(text: string): Execute {
    for (const handler of handlers) {
      const match = handler.pattern.exec(text);
      if (match) return handler.compile(match, this.schema);
    }
    throw new Error(`the simulated database does not support: ${text}`);
  }
}
