import { reject } from '../../common/problems/rejected';
import type { StateView } from '../../storage/consensus/state/state';
import { stamps } from '../../storage/consensus/state/table-definition';
import type { RowChange } from '../../storage/consensus/state/transaction';
import { parseProjectName } from '../projects/environment.rules';
import { requireProject } from '../projects/project.rules';
import { apiKeys, delegations, namedApiKeys, projects } from '../projects/projects.table';
import { protectionOf } from '../projects/protection.rules';
import { groupRoles, roles } from '../roles/roles.table';
import { teamRoles } from '../roles/teams.table';

/** The tables that decide who can approve changes or read secrets in a project, with their names in messages. */
const accessTables: ReadonlyMap<string, string> = new Map([
  [roles.name, 'roles'],
  [groupRoles.name, 'roles'],
  [teamRoles.name, 'roles'],
  [apiKeys.name, 'API keys'],
  [namedApiKeys.name, 'API keys'],
  [delegations.name, 'delegation'],
]);

/**
 * A manage token never changes access to a protected project, because its holder could then make themselves an
 * approver. Checking the changed rows instead of each command also covers cascades from an unprotected base project.
 */
export function checkManagedChanges(state: StateView, changes: readonly RowChange[]): void {
  // A copy of a protected project gets its roles and keys in the command that creates it.
  const createdProjectIds = new Set(
    changes.filter(({ table, before }) => table.name === projects.name && !before).map(({ key }) => key),
  );
  for (const change of changes) {
    const subject = accessTables.get(change.table.name);
    if (subject === undefined || keepsValues(change)) continue;
    const { projectId } = (change.after ?? change.before) as { readonly projectId: string };
    if (createdProjectIds.has(projectId) || !protectionOf(state, projectId)) continue;
    const { name } = parseProjectName(requireProject(state, projectId));
    reject(
      'forbidden',
      `A manage token cannot change the ${subject} of ${name}, which is protected. Log in as one of its admins.`,
    );
  }
}

const stampColumns: ReadonlySet<string> = new Set(stamps);

/** Sending the current value again changes only the row's stamps. It is allowed, so that scripts can be repeated. */
function keepsValues({ before, after }: RowChange): boolean {
  if (!before || !after) return false;
  return Object.keys({ ...before, ...after }).every(
    (column) => stampColumns.has(column) || Reflect.get(before, column) === Reflect.get(after, column),
  );
}
