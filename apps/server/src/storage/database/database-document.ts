import { DataSource, type EntityMetadata } from 'typeorm';
import type { ColumnMetadata } from 'typeorm/metadata/ColumnMetadata.js';
import type { ForeignKeyMetadata } from 'typeorm/metadata/ForeignKeyMetadata.js';
import { groupBy } from '../../common/group-by';
import { dataSourceOptions } from './data-source';

const introduction = `# The database

<!-- Generated from the entities by \`npm run generate -- database\`; a test fails if it is out of date. Change the entities and
write a migration, never this file. -->

Each node has its own PostgreSQL database with these tables. The state machine decides every value: no column has a
default, a sequence or a trigger. Unique and foreign keys are checked at the end of a transaction, because one transaction
writes the results of many commands. The table \`migrations\` is TypeORM's record of the migrations that were run.

With \`CONSENSUS=database\`, all replicas share these tables. Their log is stored in additional tables with the prefix \`log_\`
([design](../../libs/database-log/DESIGN.md)).

## Queries

If you run your own PostgreSQL, you can query it with \`psql\`. Never write to the tables.

Who changed a config:

\`\`\`sql
SELECT r.version, r.operation, r.created_at, u.email, r.note
FROM config_revisions r JOIN projects p ON p.id = r.project_id LEFT JOIN users u ON u.id = r.created_by
WHERE p.name = 'shop' AND r.key = 'checkout' ORDER BY r.version DESC;
\`\`\`

The projects with the largest history:

\`\`\`sql
SELECT p.name, count(*) AS versions, pg_size_pretty(sum(octet_length(r.content))) AS size
FROM config_revisions r JOIN projects p ON p.id = r.project_id
GROUP BY p.name ORDER BY sum(octet_length(r.content)) DESC LIMIT 10;
\`\`\`

One user's actions in the last day:

\`\`\`sql
SELECT a.at, a.summary, a.outcome, a.request_id
FROM audit_records a JOIN users u ON u.id = a.actor_id
WHERE u.email = 'ada@example.com' AND a.at > now() - interval '1 day' ORDER BY a.index;
\`\`\`
`;

const keysIntroduction = `## Keys and indexes

Primary keys are not repeated here. Constraints are named after their columns: \`roles_user_fk\`, \`users_email_unique\`, \`roles_by_user\`.
Foreign keys cascade on delete, unless they are marked "no cascade".
`;

/** Renders the entities (classes or file patterns) as Markdown, without connecting to a database. */
export async function databaseDocument(entities: readonly (string | (new () => object))[]): Promise<string> {
  const placeholderOptions = { url: 'postgres://nowhere/none', poolMax: 1, connectTimeoutMs: 1, statementTimeoutMs: 1 };
  const dataSource = new DataSource({ ...dataSourceOptions(placeholderOptions, entities), migrations: [] });
  // `initialize` does this after connecting; there is no public way to do it without a connection.
  await (dataSource as unknown as { buildMetadatas(): Promise<void> }).buildMetadatas();
  const tables = [...dataSource.entityMetadatas].sort((a, b) => (a.tableName < b.tableName ? -1 : 1));
  return [
    introduction,
    '## Tables\n\nPrimary key columns come first, in bold.\n',
    `${markdownTable(['Table', 'Description', 'Columns'], tables.map(tableRow))}\n`,
    '## Columns\n\nColumns are NOT NULL unless marked "or null". Self-explanatory columns come last.\n',
    `${markdownTable(['Column', 'Type', 'Meaning'], columnRows(tables, dataSource))}\n`,
    keysIntroduction,
    `${markdownTable(
      ['Table', 'Foreign keys', 'Unique', 'Indexes'],
      tables.map(keyRow).filter(([, ...keys]) => keys.join('') !== ''),
    )}\n`,
  ].join('\n');
}

function tableRow(table: EntityMetadata): readonly string[] {
  const otherColumns = table.columns.filter((column) => !column.isPrimary).map((column) => code(column.databaseName));
  const key = table.primaryColumns.map((column) => `**${code(column.databaseName)}**`);
  return [code(table.tableName), table.comment ?? '', [...key, ...otherColumns].join(', ')];
}

interface Column {
  readonly table: string;
  readonly name: string;
  readonly type: string;
  readonly meaning: string;
}

/** One row per column name. Columns without a comment are grouped into one row per type. */
function columnRows(tables: readonly EntityMetadata[], dataSource: DataSource): readonly (readonly string[])[] {
  const columns = tables.flatMap((table) =>
    table.columns.map((column): Column => ({
      table: code(table.tableName),
      name: code(column.databaseName),
      type: code(columnType(dataSource, column)) + (column.isNullable ? ' or null' : ''),
      meaning: column.comment ?? '',
    })),
  );
  const rows = [...groupBy(columns, ({ name }) => name).values()]
    .map((group) => [group[0].name, typesOf(group), meaningsOf(group)] as const)
    .sort(([a], [b]) => (a < b ? -1 : 1));
  const uncommented = rows.filter(([, , meaning]) => meaning === '');
  const uncommentedByType = groupBy(uncommented, ([, type]) => type);
  const uncommentedRows = Array.from(uncommentedByType, ([type, group]) => [
    group.map(([name]) => name).join(', '),
    type,
    '',
  ]);
  return [...rows.filter(([, , meaning]) => meaning !== ''), ...uncommentedRows];
}

/** The most common type of these same-named columns, followed by the exceptions. */
function typesOf(columns: readonly Column[]): string {
  return [...groupBy(columns, ({ type }) => type).values()]
    .sort((a, b) => b.length - a.length)
    .map((group, index) => (index === 0 ? group[0].type : `${group[0].type} in ${tablesOf(group)}`))
    .join('; ');
}

/**
 * Returns the comments of same-named columns. If all the columns have one type and there is only one distinct comment,
 * that comment covers them all.
 */
function meaningsOf(columns: readonly Column[]): string {
  const withMeaning = columns.filter(({ meaning }) => meaning !== '');
  const commented = [...groupBy(withMeaning, ({ meaning }) => meaning).values()];
  const hasSingleType = columns.every(({ type }) => type === columns[0]?.type);
  if (commented.length === 1 && hasSingleType) return commented[0]?.[0].meaning ?? '';
  return commented.map((group) => `${tablesOf(group)}: ${group[0].meaning}`).join(' ');
}

const tablesOf = (columns: readonly Column[]): string => columns.map(({ table }) => table).join(', ');

function keyRow(table: EntityMetadata): readonly string[] {
  const joinSorted = (texts: readonly string[]): string => [...texts].sort().join('; ');
  return [
    code(table.tableName),
    joinSorted(table.foreignKeys.map(foreignKey)),
    joinSorted(table.uniques.map(({ columns }) => columnNames(columns))),
    joinSorted(
      table.indices.map(({ name, columns, synchronize, where }) => {
        if (!synchronize) return `${code(name)} (custom index, defined in its migration)`;
        return `${columnNames(columns)}${where ? ` (where ${where})` : ''}`;
      }),
    ),
  ];
}

function columnType(dataSource: DataSource, column: ColumnMetadata): string {
  const type = dataSource.driver.normalizeType(column).replace('timestamp with time zone', 'timestamptz');
  const precision = column.precision == null ? '' : `(${column.precision})`;
  return `${type}${precision}${column.collation === undefined ? '' : ` COLLATE "${column.collation}"`}`;
}

function foreignKey({ columns, referencedEntityMetadata, onDelete }: ForeignKeyMetadata): string {
  const target = code(referencedEntityMetadata.tableName);
  return onDelete === 'CASCADE'
    ? `${target} (${columnNames(columns)})`
    : `${target} (${columnNames(columns)}), no cascade`;
}

const code = (text: string): string => `\`${text}\``;
const columnNames = (columns: readonly ColumnMetadata[]): string =>
  columns.map((column) => column.databaseName).join(', ');

/** Renders a Markdown table, padded the way the repository's formatter does it. */
function markdownTable(head: readonly string[], body: readonly (readonly string[])[]): string {
  const escaped = body.map((row) => row.map((cell) => cell.replaceAll('|', '\\|')));
  const widths = head.map((title, index) => Math.max(title.length, ...escaped.map((row) => (row[index] ?? '').length)));
  const line = (cells: readonly string[], fill = ' '): string =>
    `| ${cells.map((cell, index) => cell.padEnd(widths[index] ?? 0, fill)).join(' | ')} |`;
  return [
    line(head),
    line(
      head.map(() => ''),
      '-',
    ),
    ...escaped.map((row) => line(row)),
  ].join('\n');
}
