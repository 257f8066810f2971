import { createRowReader, type StatementHandler, type Values, withRowCount } from './statement-handler';
import type { StoredRow, Transaction } from './tables';

const table = 'raft_meta';
const key = '1';

const findMeta = (transaction: Transaction): StoredRow | undefined => transaction.get(table, key);
const toText = (value: unknown): string | null => (value === null ? null : String(value));

/**
 * These statements lock the row before reading it, so one that waited for the lock sees the other transaction's result.
 */
export const locksMeta = (text: string): boolean => /^UPDATE raft_meta|FROM raft_meta .*FOR UPDATE$/.test(text);

const updatePosition: StatementHandler = {
  pattern: /^UPDATE raft_meta SET (applied_index = \$2,[\s\S]+?)\s+WHERE id = 1( AND applied_index = \$1)?$/,
  compile([, list, condition]) {
    const columns = [...list!.matchAll(/(\w+) = \$(\d+)/g)].map(([, name, at]) => ({
      name: name!,
      at: Number(at) - 1,
    }));
    return (transaction, values) => {
      const row = findMeta(transaction);
      if (row === undefined || (condition && row.applied_index !== toText(values[0]))) return withRowCount(0);
      const moved = Object.fromEntries(columns.map(({ name, at }) => [name, toText(values[at])]));
      transaction.set(table, key, { ...row, ...moved });
      return withRowCount(1);
    };
  },
};

const touch: StatementHandler = {
  pattern: /^UPDATE raft_meta SET applied_index = applied_index WHERE id = 1 AND applied_index = \$1$/,
  compile: () => (transaction, values) => {
    const row = findMeta(transaction);
    if (row?.applied_index !== toText(values[0])) return withRowCount(0);
    transaction.isTouchOnly = true;
    transaction.set(table, key, row);
    return withRowCount(1);
  },
};

const readIndex: StatementHandler = {
  pattern: /^SELECT applied_index FROM raft_meta WHERE id = 1( FOR UPDATE)?$/,
  compile: () => (transaction) => {
    const row = findMeta(transaction);
    return row ? { rows: [{ applied_index: row.applied_index }], rowCount: 1 } : withRowCount(0);
  },
};

const read: StatementHandler = {
  pattern: /^SELECT (.+) FROM raft_meta WHERE id = 1$/,
  compile([, list], schema) {
    const reader = createRowReader(schema.get(table)!, list!);
    return (transaction) => {
      const row = findMeta(transaction);
      return row ? { rows: [reader(row)], rowCount: 1 } : withRowCount(0);
    };
  },
};

const insertMetaRow: StatementHandler = {
  pattern: /^INSERT INTO raft_meta \(([^)]+)\)\s+VALUES \(([^)]+)\) ON CONFLICT DO NOTHING$/,
  compile([, list, expressions]) {
    const names = list!.split(',').map((name) => name.trim());
    const evaluators = expressions!.split(',').map((expression) => valueOf(expression.trim()));
    return (transaction, values) => {
      if (findMeta(transaction)) return withRowCount(0);
      transaction.set(table, key, Object.fromEntries(names.map((name, at) => [name, evaluators[at]!(values)])));
      return withRowCount(1);
    };
  },
};

function valueOf(expression: string): (values: Values) => string | null {
  if (/^\d+$/.test(expression)) return () => expression;
  const positions = [...expression.matchAll(/\$(\d+)/g)].map(([, at]) => Number(at) - 1);
  if (positions.length === 1) return (values) => toText(values[positions[0]!]);
  return (values) => String(positions.reduce((sum, at) => sum + Number(values[at]), 0));
}

export const metaStatements: readonly StatementHandler[] = [touch, updatePosition, readIndex, read, insertMetaRow];
