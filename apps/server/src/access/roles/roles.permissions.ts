import { auditor, auditReader } from '../../storage/audit/audit.permissions';
import { type Caller, hasRestrictedToken } from '../../common/caller';
import { reject } from '../../common/problems/rejected';
import type { Permission, PermissionRule } from '../../storage/consensus/command';
import type { StateView } from '../../storage/consensus/state/state';
import { encodeKey } from '../../storage/consensus/state/table-definition';
import type { UserEntity } from '../users/user.entity';
import { requireActor, requireSystemAdmin } from '../users/users.permissions';
import { isAdministratorId } from '../users/administrator.rules';
import { userGroups } from '../users/user-groups.table';
import type { RoleName } from './role.entity';
import { includesRole, lesserRole, roleIn } from './role.rules';
import { groupRoles, roles } from './roles.table';
import { teamMembers, teamRoles } from './teams.table';

/** Requires at least this role in the project, or a system administrator. Implemented in `projects/`. */
export const projectRole = (required: RoleName): Permission => ({ rule: 'project-role', argument: required });

/** Requires the admin role in the project being changed. Implemented in `projects/`. */
export const targetProjectAdmin: Permission = { rule: 'project-itself' };

/** Requires a system administrator, and hides the project's existence from non-members. Implemented in `projects/`. */
export const systemAdminOfProject: Permission = { rule: 'project-system-admin' };

/**
 * Requires a system administrator, or the user who deleted the project if they still have that permission. Implemented
 * in `projects/`.
 */
export const projectRestorer: Permission = { rule: 'project-restorer' };

/** Returns the caller's role in the project, capped by their API token if they use one. */
export function roleOf(state: StateView, caller: Caller, projectId: string): RoleName | null {
  const { actorId, token } = caller;
  if (actorId === null || token?.projectIds?.has(projectId) === false) return null;
  // With a restricted API token, `requireActor` treats a system administrator as an ordinary user. Give them the admin
  // role in every project here, which the token may then lower.
  const isRestrictedAdmin = hasRestrictedToken(caller) && isAdministratorId(state, actorId);
  const userRole = isRestrictedAdmin ? 'admin' : roleIn(state, projectId, actorId);
  return userRole && lesserRole(userRole, token?.role ?? userRole);
}

/** Returns the sorted IDs of the projects that the caller can see, starting after `after`. Null means all projects. */
export function visibleProjectIds(state: StateView, caller: Caller, after?: string): Iterable<string> | null {
  const { id } = requireActor(state, caller);
  const tokenProjects = caller.token?.projectIds ?? null;
  if (tokenProjects === null) return isAdministratorId(state, id) ? null : projectsWithRole(state, id, after);
  return [...tokenProjects]
    .filter((candidate) => candidate > (after ?? '') && roleOf(state, caller, candidate) !== null)
    .sort();
}

/** Yields the IDs of the projects in which the user has a direct, group or team role, in order. */
export function* projectsWithRole(state: StateView, userId: string, after?: string): Generator<string> {
  const indirectIds = [...projectsWithIndirectRole(state, userId)].filter((id) => after === undefined || id > after);
  const afterKey = after === undefined ? undefined : encodeKey([after, userId]);
  const directRoles = state.of(roles).list('byUser', [userId], { after: afterKey });
  if (indirectIds.length === 0) for (const { projectId } of directRoles) yield projectId;
  else yield* [...new Set([...indirectIds, ...Array.from(directRoles, ({ projectId }) => projectId)])].sort();
}

/** Yields the IDs of the projects in which the user's groups and teams have a role. IDs can repeat. */
function* projectsWithIndirectRole(state: StateView, userId: string): Generator<string> {
  for (const { group } of state.of(userGroups).list('byUser', [userId]))
    for (const { projectId } of state.of(groupRoles).list('byGroup', [group])) yield projectId;
  for (const { teamId } of state.of(teamMembers).list('byUser', [userId]))
    for (const { projectId } of state.of(teamRoles).list('byTeam', [teamId])) yield projectId;
}

/** Returns the actor if they are a project member or a system administrator. Anyone else gets `project-not-found`. */
export function requireMember(
  state: StateView,
  caller: Caller,
  projectId: string,
): { readonly actor: UserEntity; readonly role: RoleName | null } {
  const actor = requireActor(state, caller);
  const role = roleOf(state, caller, projectId);
  if (role === null && !actor.isAdmin) reject('project-not-found');
  return { actor, role };
}

/** Returns whether the caller is an admin of the project or a system administrator. */
export const isProjectAdmin = (state: StateView, caller: Caller, projectId: string): boolean =>
  requireActor(state, caller).isAdmin || roleOf(state, caller, projectId) === 'admin';

export function requireProjectRole(state: StateView, caller: Caller, projectId: string, required: RoleName): void {
  const { actor, role } = requireMember(state, caller, projectId);
  if (!actor.isAdmin && !(role && includesRole(role, required)))
    reject('forbidden', `This needs the role ${required} in the project.`);
}

function requireAuditor(state: StateView, caller: Caller): void {
  if (caller.token?.scope === 'audit' && !requireActor(state, caller).isAdmin)
    reject('forbidden', 'The owner of this audit token is no longer a system administrator. Ask one for a new token.');
  requireSystemAdmin(state, caller);
}

export const rolePermissions: readonly PermissionRule[] = [
  { rule: auditor.rule, allowsScope: 'audit', check: requireAuditor },
  {
    rule: auditReader.rule,
    allowsScope: 'audit',
    // The project may have been deleted. System administrators can still read its audit records.
    check: (state, caller, { projectId }) => {
      if (caller.token?.scope === 'audit') return requireAuditor(state, caller);
      if (typeof projectId === 'string') return requireProjectRole(state, caller, projectId, 'admin');
      if (!requireActor(state, caller).isAdmin)
        reject('forbidden', 'This needs a system administrator, or projectId and the role admin in that project.');
    },
  },
];
