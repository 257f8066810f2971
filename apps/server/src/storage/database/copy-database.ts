import { Client } from 'pg';
import { DataSource } from 'typeorm';
import { dataSourceOptions } from './data-source';
import { type ConnectionOptions, connectionUrl } from './embedded-postgres/postgres-database';
import { migrations } from './migrations';
import { DatabaseError } from './open-database';
import { runMigrations } from './run-migrations';

/**
 * Copies this node's database into an empty one on another server. The tables are created by the migrations that the
 * source had run, so that pending ones can run afterwards. The target fetches the rows directly from the source, and
 * both sides are compared at the end.
 */
export async function copyDatabase(from: ConnectionOptions, to: ConnectionOptions): Promise<void> {
  const source = await connect(from);
  const target = await connect(to);
  try {
    await runSameMigrations(source, to);
    await copyRows(target, from);
    const [expected, actual] = [await summarizeTables(source), await summarizeTables(target)];
    const mismatchedTables = expected.filter((table, index) => table !== actual[index]);
    if (mismatchedTables.length > 0 || expected.length !== actual.length)
      throw new DatabaseError(`the copy differs from the original: ${mismatchedTables.join(', ')}`);
  } finally {
    await Promise.allSettled([source.end(), target.end()]);
  }
}

async function connect(options: ConnectionOptions): Promise<Client> {
  const client = new Client({ ...options, ssl: false });
  client.on('error', () => undefined); // The in-flight query rejects with the same error.
  await client.connect();
  return client;
}

async function runSameMigrations(source: Client, to: ConnectionOptions): Promise<void> {
  const tables = await tablesOf(source);
  if (!tables.includes('migrations')) return; // The node was killed before its first migration.
  const { rows } = await source.query<{ name: string }>('SELECT name FROM migrations');
  const names = new Set(rows.map(({ name }) => name));
  const appliedMigrations = migrations.filter(({ name }) => names.delete(name));
  if (names.size > 0)
    throw new DatabaseError(
      `the database was migrated by a newer build (${[...names].join(', ')}); start that build instead`,
    );
  const limits = { poolMax: 2, connectTimeoutMs: 60_000, statementTimeoutMs: 0 };
  const options = dataSourceOptions({ url: connectionUrl(to), ...limits }, []);
  const dataSource = await new DataSource({ ...options, migrations: appliedMigrations }).initialize();
  try {
    await runMigrations(dataSource);
  } finally {
    await dataSource.destroy();
  }
}

/** The target server reads the rows from the source through postgres_fdw, in one transaction. */
async function copyRows(target: Client, { host, port, user, database }: ConnectionOptions): Promise<void> {
  const option = (name: string, value: unknown): string => `${name} ${target.escapeLiteral(String(value))}`;
  const serverOptions = [option('host', host), option('port', port), option('dbname', database)].join(', ');
  await target.query('BEGIN');
  // Foreign keys were valid in the source, so skip checking them.
  await target.query('SET LOCAL session_replication_role = replica');
  await target.query('CREATE EXTENSION postgres_fdw');
  await target.query(`CREATE SERVER older FOREIGN DATA WRAPPER postgres_fdw OPTIONS (${serverOptions})`);
  await target.query(`CREATE USER MAPPING FOR CURRENT_USER SERVER older OPTIONS (${option('user', user)})`);
  await target.query('CREATE SCHEMA older');
  await target.query('IMPORT FOREIGN SCHEMA public FROM SERVER older INTO older');
  const names = await tablesOf(target, 'older');
  const tables = names.map((name) => target.escapeIdentifier(name));
  // Also copy tables that no migration created, because someone may depend on them.
  for (const table of tables) await target.query(`CREATE TABLE IF NOT EXISTS public.${table} (LIKE older.${table})`);
  // Clear rows written by migrations, since the source has them too. Truncate all tables at once, because they
  // reference each other.
  if (tables.length > 0) await target.query(`TRUNCATE ${tables.map((table) => `public.${table}`).join(', ')}`);
  for (const table of tables) await target.query(`INSERT INTO public.${table} SELECT * FROM older.${table}`);
  if (names.includes('migrations')) await target.query(`SELECT setval('migrations_id_seq', max(id)) FROM migrations`);
  await target.query('DROP SCHEMA older CASCADE');
  await target.query('DROP EXTENSION postgres_fdw CASCADE');
  await target.query('COMMIT');
}

async function tablesOf(client: Client, schema = 'public'): Promise<readonly string[]> {
  const { rows } = await client.query<{ name: string }>(
    `SELECT relname AS name FROM pg_class WHERE relnamespace = $1::regnamespace AND relkind IN ('r', 'f') ORDER BY 1`,
    [schema],
  );
  return rows.map(({ name }) => name);
}

/** Returns one line per table, with its row count and an order-independent checksum. */
async function summarizeTables(client: Client): Promise<readonly string[]> {
  const lines: string[] = [];
  for (const name of await tablesOf(client)) {
    const { rows } = await client.query<{ count: string; sum: string }>(
      `SELECT count(*), sum(('x' || left(md5(t::text), 15))::bit(60)::bigint) FROM public.${client.escapeIdentifier(name)} AS t`,
    );
    lines.push(`${name}: ${rows[0]?.count} rows, ${rows[0]?.sum}`);
  }
  return lines;
}
