import 'reflect-metadata';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { aMigratedDatabase } from '../../../../../test/support/storage/persisted-node';
import type { TestDatabase } from '../../../../../test/support/postgres/postgres';
import { queryOnce } from '../../../../../test/support/postgres/postgres-directory';

const document = readFileSync(join(__dirname, '../../../../../docs/internals/database.md'), 'utf8');
const queries = [...document.matchAll(/^```sql\n(.*?)^```$/gms)].map(([, query = '']) => query);

describe('the queries in docs/internals/database.md', () => {
  let database: TestDatabase;
  beforeAll(async () => {
    database = await aMigratedDatabase();
    const stampValues = `'2026-12-01', 'ada', '2026-12-01', 'ada'`;
    await queryOnce(
      database.url,
      `INSERT INTO users (id, mod_index, created_at, created_by, updated_at, updated_by, email, password_hash, is_admin)
         VALUES ('ada', 1, ${stampValues}, 'ada@example.com', '', true);
       INSERT INTO projects (id, mod_index, created_at, created_by, updated_at, updated_by, name, api_key_hint)
         VALUES ('one', 2, ${stampValues}, 'shop', '');
       INSERT INTO config_revisions (project_id, key, version, operation, content, schema_id, schema_version, mod_index, created_at, created_by)
         VALUES ('one', 'checkout', 1, 'create', '1', 'any', 1, 3, '2026-12-01', 'ada');
       INSERT INTO audit_records
           (index, at, actor_id, request_id, command, subject_type, subject_id, outcome, summary, previous_hash, hash)
         VALUES (3, now(), 'ada', '', 'config.create@1', 'config', 'checkout', 'applied', '', '', '')`,
    );
  });
  afterAll(() => database.drop());

  it('are found in the document', () => expect(queries.length).toBeGreaterThan(2));

  it.each(queries)('%s', async (query) => {
    expect(await queryOnce(database.url, query)).toHaveLength(1);
  });
});
