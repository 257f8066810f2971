import type { ClientBase } from 'pg';

type PostgresSettings = Readonly<Record<string, string>>;

/** The settings that transactions rely on. */
const transactionSettings = (statementTimeoutMs: number): PostgresSettings => ({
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

const sessionSettings: PostgresSettings = {
  // Since PostgreSQL 14.
  idle_session_timeout: '0',
  default_transaction_isolation: 'read committed',
  default_transaction_read_only: 'off',
};

/** For each connection, the SET LOCAL statements that apply its settings to one transaction. */
const localStatements = new WeakMap<object, string>();

/**
 * Applies our settings to a new connection, overriding the defaults of its role and database. They are sent as a query,
 * because poolers reject them as startup parameters.
 */
export async function configureSession(client: Pick<ClientBase, 'query'>, statementTimeoutMs: number): Promise<void> {
  const localSettings = transactionSettings(statementTimeoutMs);
  const values = Object.entries({ ...localSettings, ...sessionSettings }).map(
    ([name, value]) => `('${name}', '${value}')`,
  );
  // Skip settings that an older server does not know.
  const { rows } = await client.query<{ name: string }>(
    `SELECT name, set_config(name, value, false) FROM (VALUES ${values.join(', ')}) AS settings (name, value)
      WHERE current_setting(name, true) IS NOT NULL`,
  );
  const statements = rows.flatMap(({ name }) =>
    name in localSettings ? [`SET LOCAL ${name} = '${localSettings[name]}'`] : [],
  );
  localStatements.set(client, statements.join('; '));
}

const readWriteMode = 'ISOLATION LEVEL READ COMMITTED, READ WRITE';

/**
 * If the SQL starts with BEGIN, adds our settings to the same message. A pooler may run the transaction in a newly
 * opened session that still has its role's defaults.
 */
export const withSettings = (client: object, text: string): string =>
  text.replace(
    /^BEGIN( [^;]+)?/,
    (_begin, mode?: string) => `BEGIN${mode ?? ` ${readWriteMode}`}; ${localStatements.get(client) ?? ''}`,
  );

/**
 * Returns the SQL that applies our settings to a transaction that other code has begun. Run it before the
 * transaction's first query.
 */
export const settingsAfterBegin = (client: object): string =>
  `SET TRANSACTION ${readWriteMode}; ${localStatements.get(client) ?? ''}`;
