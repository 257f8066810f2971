// Derives access from the rows alone, for the checkers. It shares no rules with the code under test.
import type { RowChange } from '../../apps/server/src/storage/consensus/state/transaction';

export type Row = Readonly<Record<string, unknown>>;
/** Rows by table name and key, including those of deleted projects and users. */
export type Rows = Map<string, Map<string, Row>>;

export const ranks = ['viewer', 'editor', 'admin'];

export function storeChanges(rows: Rows, changes: readonly RowChange[]): void {
  for (const { table, key, after } of changes) {
    const tableRows = rows.get(table.name) ?? new Map<string, Row>();
    rows.set(table.name, tableRows);
    if (after) tableRows.set(key, after as Row);
    else tableRows.delete(key);
  }
}

export const findRow = (rows: Rows, table: string, key: unknown): Row | undefined => rows.get(table)?.get(String(key));

export const rowsWhere = (rows: Rows, table: string, column: string, value: unknown): readonly Row[] =>
  [...(rows.get(table)?.values() ?? [])].filter((row) => row[column] === value);

export const baseProjectOf = (rows: Rows, projectId: unknown): unknown =>
  findRow(rows, 'environments', projectId)?.['parentId'] ?? projectId;

export const isSystemAdmin = (rows: Rows, userId: string | null): boolean =>
  findRow(rows, 'users', userId)?.['isAdmin'] === true ||
  rowsWhere(rows, 'user_groups', 'userId', userId).some((row) => row['isAdmin'] === true);

/** Returns the user, their groups and their teams, each written as in a list of approvers. */
const identitiesOf = (rows: Rows, userId: string | null): readonly string[] => [
  `user:${userId}`,
  ...rowsWhere(rows, 'user_groups', 'userId', userId).map(({ group }) => `group:${String(group)}`),
  ...rowsWhere(rows, 'team_members', 'userId', userId).map(({ teamId }) => `team:${String(teamId)}`),
];

/** Maps each user, group and team that has a role in the project to that role. */
export function grantsIn(rows: Rows, projectId: unknown): ReadonlyMap<string, string> {
  const grants = (table: string, kind: string, column: string) =>
    rowsWhere(rows, table, 'projectId', projectId).map(
      (row) => [`${kind}:${String(row[column])}`, String(row['role'])] as const,
    );
  return new Map([
    ...grants('roles', 'user', 'userId'),
    ...grants('group_roles', 'group', 'group'),
    ...grants('team_roles', 'team', 'teamId'),
  ]);
}

export function hasRole(rows: Rows, userId: string | null, projectId: unknown, needed: string): boolean {
  if (!findRow(rows, 'users', userId) || findRow(rows, 'deletions', userId)) return false;
  if (isSystemAdmin(rows, userId)) return true;
  const grants = grantsIn(rows, projectId);
  return identitiesOf(rows, userId).some((name) => ranks.indexOf(grants.get(name) ?? '') >= ranks.indexOf(needed));
}

export const approverListOf = (protection: Row | undefined): readonly string[] =>
  JSON.parse(String(protection?.['approvers'] ?? '[]')) as string[];

export function isListedApprover(rows: Rows, userId: string | null, projectId: string): boolean {
  const listed = approverListOf(findRow(rows, 'protections', projectId));
  return listed.length === 0 || identitiesOf(rows, userId).some((name) => listed.includes(name));
}

/** Editors create configs only where that is delegated, and never with a schema that they could have written. */
export function roleToCreate(rows: Rows, { projectId, schemaId }: Row): string {
  if (findRow(rows, 'delegations', projectId)?.['editorsCreateConfigs'] !== true) return 'admin';
  // Iterating over a set also visits the entries that the loop adds.
  const schemaIds = new Set([schemaId]);
  for (const id of schemaIds) {
    const schema = findRow(rows, 'schemas', id);
    if (!schema || (schema['projectId'] && schema['projectId'] !== baseProjectOf(rows, projectId))) return 'admin';
    for (const { referredId } of rowsWhere(rows, 'schema_references', 'schemaId', id)) schemaIds.add(referredId);
  }
  return 'editor';
}
