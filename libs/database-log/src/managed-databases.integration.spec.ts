import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createTestDatabase, type TestDatabase } from '../../../test/support/postgres/postgres';
import { queryOnce } from '../../../test/support/postgres/postgres-directory';
import { prepareDatabaseLog } from './open-database-log';

/** Returns the guide's SQL statements, with the role and database renamed for this test. */
function documentedStatements(name: string): readonly string[] {
  const guide = readFileSync(join(process.cwd(), 'docs', 'operate', 'topologies.md'), 'utf8');
  const [, block = ''] = /```sql\n([^`]+)```/.exec(guide) ?? [];
  return block
    .trim()
    .replaceAll(/\bconfig\b/g, name)
    .split('\n');
}

const loggedInAs = (url: string, role: string, database: string): string =>
  url.replace(/\/\/[^@]*@([^/]*)\/[^?]*/, `//${role}:PASSWORD@$1/${database}`);

describe('a managed PostgreSQL', () => {
  let database: TestDatabase;
  beforeAll(async () => (database = await createTestDatabase()));
  afterAll(() => database.drop());

  it('can be set up by a non-superuser with the documented statements', async () => {
    const { name, url } = database;
    const [admin, owner] = [`${name}_admin`, `${name}_own`];
    await queryOnce(url, `CREATE ROLE ${admin} LOGIN CREATEROLE CREATEDB PASSWORD 'PASSWORD'`);
    try {
      for (const statement of documentedStatements(owner)) await queryOnce(loggedInAs(url, admin, name), statement);
      const connectionString = loggedInAs(url, owner, owner);
      await expect(prepareDatabaseLog({ connectionString }, null)).resolves.toMatchObject({
        clusterId: expect.any(String),
      });
    } finally {
      await queryOnce(url, `DROP DATABASE IF EXISTS ${owner} WITH (FORCE)`);
      await queryOnce(url, `DROP ROLE IF EXISTS ${owner}`);
      await queryOnce(url, `DROP ROLE ${admin}`);
    }
  });

  it('names the required Aurora setting when wal_level is not logical', async () => {
    const { name, url } = database;
    await queryOnce(
      url,
      `CREATE SCHEMA aurora;
      CREATE FUNCTION aurora.pg_current_wal_lsn() RETURNS pg_lsn LANGUAGE plpgsql AS $$ BEGIN
        RAISE object_not_in_prerequisite_state USING MESSAGE = 'wal_level must be set to ''logical''';
      END $$;
      ALTER DATABASE ${name} SET search_path = aurora, pg_catalog, public`,
    );
    await expect(prepareDatabaseLog({ connectionString: url }, null)).rejects.toThrow(
      /^wal_level must be set to 'logical': Amazon Aurora needs rds\.logical_replication = 1/,
    );
  });
});
