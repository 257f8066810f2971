import 'reflect-metadata';
import type { DataSource, MigrationInterface, QueryRunner } from 'typeorm';
import { aMigratedDatabase, openedDataSource } from '../../../../../test/support/storage/persisted-node';
import { createTestDatabase, type TestDatabase } from '../../../../../test/support/postgres/postgres';
import { migrations } from './migrations';

/**
 * The migrations of the first release. Released builds must still be able to write to a database that has all later
 * migrations; CONTRIBUTING.md lists the rules.
 */
const firstRelease = ['CreateTables1795300000000', 'AddClusterMembers1795400000000', 'AddFormerClusters1795500000000'];

interface SchemaObject {
  readonly table: string;
  readonly name: string;
  /** The columns involved; empty for an expression. */
  readonly columns: readonly string[];
  readonly definition: string;
  readonly kind: 'column' | 'index' | 'constraint';
  /** Whether every row must satisfy it, including rows written by a build that does not know about it. */
  readonly constrains: boolean;
  /** Whether it is a B-tree index, which cannot hold long strings. */
  readonly limits: boolean;
}

const columnsOf = (numbers: string, table: string): string =>
  `coalesce((SELECT array_agg(attname::text) FROM pg_attribute WHERE attrelid = ${table} AND attnum = ANY (${numbers})), '{}')`;

/** NOT NULL constraints are reported as part of their columns. */
const catalog = `
  SELECT 'column' AS kind, c.relname AS "table", a.attname AS name, ARRAY[a.attname::text] AS columns,
      concat_ws(' ', format_type(a.atttypid, a.atttypmod), a.attcollation::text, a.attnotnull::text, a.attidentity, a.attgenerated,
        pg_get_expr(d.adbin, d.adrelid)) AS definition,
      a.attnotnull OR d.adbin IS NOT NULL OR a.attidentity <> '' AS constrains, false AS limits
    FROM pg_attribute a JOIN pg_class c ON c.oid = a.attrelid LEFT JOIN pg_attrdef d ON d.adrelid = c.oid AND d.adnum = a.attnum
    WHERE c.relnamespace = 'public'::regnamespace AND c.relkind = 'r' AND a.attnum > 0 AND NOT a.attisdropped
  UNION ALL SELECT 'index', c.relname, i.relname, ${columnsOf('x.indkey::int2[]', 'c.oid')}, pg_get_indexdef(i.oid), x.indisunique, am.amname = 'btree'
    FROM pg_index x JOIN pg_class i ON i.oid = x.indexrelid JOIN pg_class c ON c.oid = x.indrelid JOIN pg_am am ON am.oid = i.relam
    WHERE c.relnamespace = 'public'::regnamespace
  UNION ALL SELECT 'constraint', c.relname, k.conname, ${columnsOf('k.conkey', 'c.oid')}, pg_get_constraintdef(k.oid), true, false
    FROM pg_constraint k JOIN pg_class c ON c.oid = k.conrelid
    WHERE c.relnamespace = 'public'::regnamespace AND k.contype <> 'n'`;

/** Lists the schema changes that would break a build without the migration. */
function findIncompatibilities(before: readonly SchemaObject[], after: readonly SchemaObject[]): readonly string[] {
  const idOf = ({ kind, table, name }: Pick<SchemaObject, 'kind' | 'table' | 'name'>): string =>
    `${kind} ${table}.${name}`;
  const [old, current] = [before, after].map((objects) => new Map(objects.map((object) => [idOf(object), object])));
  const oldTables = new Set(before.map(({ table }) => table));
  const problems = before
    .filter((object) => current?.get(idOf(object))?.definition !== object.definition)
    .map((object) => `changes the ${idOf(object)}`);
  for (const object of after) {
    if (old?.has(idOf(object)) || !oldTables.has(object.table)) continue;
    const { table, columns, constrains, limits } = object;
    // An older build leaves new columns null, so a constraint that includes one does not apply to its rows.
    const existingColumns = columns.map((name) => old?.get(idOf({ kind: 'column', table, name })));
    if (constrains && (object.kind === 'column' || !existingColumns.includes(undefined)))
      problems.push(`constrains older builds with the ${idOf(object)}`);
    const isBounded = (name: string): boolean =>
      before.some((other) => other.limits && other.table === table && other.columns.includes(name));
    const unbounded = existingColumns.find(
      (column) => column?.definition.startsWith('text') && !isBounded(column.name),
    );
    if (limits && !constrains && unbounded)
      problems.push(`indexes ${idOf(unbounded)}, which older builds may fill with values too long to index`);
  }
  return problems;
}

describe('a migration after the first release', () => {
  let database: TestDatabase | undefined;
  let dataSource: DataSource;
  let runner: QueryRunner;

  async function open(created: TestDatabase): Promise<void> {
    database = created;
    dataSource = await openedDataSource(created.url);
    runner = dataSource.createQueryRunner();
  }
  afterEach(async () => {
    await runner.release();
    await dataSource.destroy();
    await database?.drop();
  });

  async function incompatibilitiesOf(up: () => Promise<unknown>): Promise<readonly string[]> {
    const before = (await runner.query(catalog)) as readonly SchemaObject[];
    await up();
    return findIncompatibilities(before, (await runner.query(catalog)) as readonly SchemaObject[]);
  }

  it('stays compatible with older builds', async () => {
    await open(await createTestDatabase());
    const problems: Record<string, readonly string[]> = {};
    for (const Migration of migrations) {
      const incompatibilities = await incompatibilitiesOf(() => (new Migration() as MigrationInterface).up(runner));
      if (!firstRelease.includes(Migration.name) && incompatibilities.length > 0)
        problems[Migration.name] = incompatibilities;
    }
    expect(problems).toEqual({});
    expect(migrations.slice(0, 3).map(({ name }) => name)).toEqual(firstRelease);
  });

  it.each([
    [
      'ALTER TABLE configs ADD team text; CREATE INDEX ON configs (team); CREATE UNIQUE INDEX ON configs (key, team)',
      [],
    ],
    ['CREATE TABLE labels (id text PRIMARY KEY, size integer NOT NULL CHECK (size > 0))', []],
    ['ALTER TABLE configs ADD team text NOT NULL', ['constrains older builds with the column configs.team']],
    ["ALTER TABLE configs ADD team text DEFAULT ''", ['constrains older builds with the column configs.team']],
    ['ALTER TABLE configs DROP content', ['changes the column configs.content']],
    ['ALTER TABLE configs ALTER version TYPE bigint', ['changes the column configs.version']],
    ['ALTER TABLE projects ALTER description SET NOT NULL', ['changes the column projects.description']],
    ['DROP INDEX configs_by_schema', ['changes the index configs.configs_by_schema']],
    ['CREATE UNIQUE INDEX one ON configs (content)', ['constrains older builds with the index configs.one']],
    [
      'ALTER TABLE configs ADD CONSTRAINT few CHECK (version < 9)',
      ['constrains older builds with the constraint configs.few'],
    ],
    ['CREATE INDEX ON projects (description)', [expect.stringContaining('indexes column projects.description')]],
  ])('is classified correctly: %s', async (statement, expected) => {
    await open(await aMigratedDatabase());
    expect(await incompatibilitiesOf(() => runner.query(statement))).toEqual(expected);
  });
});
