import type { ClientBase } from 'pg';

type Settings = Readonly<Record<string, string>>;

/** The settings that transactions rely on. */
const ofTransactions = (statementTimeoutMs: number): Settings => ({
  statement_timeout: String(statementTimeoutMs),
  idle_in_transaction_session_timeout: String(statementTimeoutMs),
  // Since PostgreSQL 17.
  transaction_timeout: '0',
  lock_timeout: '0',
  // Since PostgreSQL 18. If enabled, a query that compares two indexes of a table would read the table's rows.
  enable_self_join_elimination: 'off',
  // The only format that the driver parses.
  DateStyle: 'ISO, MDY',
});

const ofSessions: Settings = {
  // Since PostgreSQL 14.
  idle_session_timeout: '0',
  default_transaction_isolation: 'read committed',
  default_transaction_read_only: 'off',
};

/** For each connection, the SET LOCAL statements that apply its settings to one transaction. */
const settled = new WeakMap<object, string>();

/**
 * Applies our settings to a new connection, overriding the defaults of its role and database. They are sent as a query,
 * because poolers reject them as startup parameters.
 */
export async function settleSession(client: Pick<ClientBase, 'query'>, statementTimeoutMs: number): Promise<void> {
  const inside = ofTransactions(statementTimeoutMs);
  const wanted = Object.entries({ ...inside, ...ofSessions }).map(([name, value]) => `('${name}', '${value}')`);
  // Skip settings that an older server does not know.
  const { rows } = await client.query<{ name: string }>(
    `SELECT name, set_config(name, value, false) FROM (VALUES ${wanted.join(', ')}) AS wanted (name, value)
      WHERE current_setting(name, true) IS NOT NULL`,
  );
  const known = rows.flatMap(({ name }) => (name in inside ? [`SET LOCAL ${name} = '${inside[name]}'`] : []));
  settled.set(client, known.join('; '));
}

const toWrite = 'ISOLATION LEVEL READ COMMITTED, READ WRITE';

/**
 * If the SQL starts with BEGIN, adds our settings to the same message. A pooler may run the transaction in a newly
 * opened session that still has its role's defaults.
 */
export const withSettings = (client: object, text: string): string =>
  text.replace(
    /^BEGIN( [^;]+)?/,
    (_begin, mode?: string) => `BEGIN${mode ?? ` ${toWrite}`}; ${settled.get(client) ?? ''}`,
  );

/** The same settings for a transaction that other code has begun. Run this before its first query. */
export const settingsAfterBegin = (client: object): string =>
  `SET TRANSACTION ${toWrite}; ${settled.get(client) ?? ''}`;
