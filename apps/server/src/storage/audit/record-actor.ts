// A user who signs in or out is not authenticated by that request, so the record has no actor and names them elsewhere.
import type { RecordList } from '../consensus/record-lists';
import type { AuditRecordEntity } from '../consensus/tables/audit-record.entity';

/** The subject of these commands is the user who signed in. */
const signInTypes: readonly string[] = ['session.begin', 'login-grant.take', 'account.sign-in', 'account.link'];

const signOutCommand = 'session.end@1';
const signOutPrefix = 'log out user ';

/** Returns the ID of the user who acted, or null for the system. */
export function actingUserIdOf({ actorId, command, outcome, subjectId, summary }: AuditRecordEntity): string | null {
  if (actorId !== null || outcome !== 'applied') return actorId;
  if (signInTypes.some((type) => command.startsWith(`${type}@`))) return subjectId;
  return command === signOutCommand && summary.startsWith(signOutPrefix) ? summary.slice(signOutPrefix.length) : null;
}

/** The SQL condition for a sign-in by the user in `subject_id`. It implies the condition of a partial index. */
export const isSignInSql = `actor_id IS NULL AND subject_type = 'user' AND outcome = 'applied'
  AND split_part(command, '@', 1) IN (${signInTypes.map((type) => `'${type}'`).join(', ')})`;

const isSignOutSql = `actor_id IS NULL AND command = '${signOutCommand}'`;

/** Only the last 36 characters, which hold the user ID, are indexed, because a B-tree rejects long values. */
const equalsIndexed = (column: string, parameter: string): string =>
  `right(${column}, 36) = right(${parameter}, 36) AND ${column} = ${parameter}`;

/** Selects the user's sign-ins and sign-outs. If `commands` is set, it selects only records of these commands. */
export function signInsAndOutsOf(userId: string, commands: readonly string[] | undefined): readonly RecordList[] {
  const conditions: readonly RecordList['where'][] = [
    (bind) => `${isSignInSql} AND ${equalsIndexed('subject_id', bind(userId))}`,
    (bind) => `${isSignOutSql} AND ${equalsIndexed('summary', bind(signOutPrefix + userId))}`,
  ];
  return conditions.map((condition) => ({
    table: 'audit_records',
    column: 'index',
    where: (bind) => (commands ? `${condition(bind)} AND command = ANY (${bind(commands)})` : condition(bind)),
  }));
}
