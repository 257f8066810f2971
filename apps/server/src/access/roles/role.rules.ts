import { reject } from '../../common/problems/rejected';
import type { StateView } from '../../storage/consensus/state/state';
import type { UserEntity } from '../users/user.entity';
import type { RoleEntity, RoleName } from './role.entity';
import { userGroups } from '../users/user-groups.table';
import { groupRoles, roles } from './roles.table';
import { teamMembers, teamRoles } from './teams.table';

export const roleNames = ['admin', 'editor', 'viewer'] as const satisfies readonly RoleName[];

const rank: Readonly<Record<RoleName, number>> = { viewer: 1, editor: 2, admin: 3 };

/** Whether `role` grants at least `required`. Each role includes all lower ones. */
export const includesRole = (role: RoleName, required: RoleName): boolean => rank[role] >= rank[required];

/** Returns the lower of two roles, or null if `maxRole` is not a valid role. */
export const lesserRole = (ownRole: RoleName, maxRole: string): RoleName | null => {
  const limit = roleNames.find((role) => role === maxRole);
  return limit ? (includesRole(ownRole, limit) ? limit : ownRole) : null;
};

/** A user's role in a project, and the group or team that grants it. A directly assigned role has neither. */
export interface EffectiveRole {
  readonly role: RoleName;
  readonly group: string | null;
  readonly teamId?: string;
}

/** Returns the user's highest role in the project. Among equal roles, a direct one comes first, and a team's last. */
export function highestRole(state: StateView, projectId: string, userId: string): EffectiveRole | null {
  const direct = state.of(roles).get(projectId, userId);
  let highest: EffectiveRole | null = direct ? { role: direct.role, group: null } : null;
  for (const { group, role } of state.of(groupRoles).list('byProject', [projectId]))
    if (!(highest && includesRole(highest.role, role)) && state.of(userGroups).get(userId, group))
      highest = { role, group };
  // Every permission check gets here. Both lists are cached, which is faster than looking up each membership.
  for (const { teamId, role } of state.of(teamRoles).list('byProject', [projectId])) {
    if (highest && includesRole(highest.role, role)) continue;
    for (const membership of state.of(teamMembers).list('byUser', [userId]))
      if (membership.teamId === teamId) highest = { role, group: null, teamId };
  }
  return highest;
}

/** Returns the user's highest role in the project, whether direct or through a group or team. */
export const roleIn = (state: StateView, projectId: string, userId: string): RoleName | null =>
  highestRole(state, projectId, userId)?.role ?? null;

export function requireRole(state: StateView, projectId: string, userId: string): RoleEntity {
  return state.of(roles).get(projectId, userId) ?? reject('role-not-found');
}

/** A role with its user's email address, as returned by the API. */
export type RoleView = Pick<RoleEntity, keyof RoleEntity> & { readonly email: string };

export const withEmail = (role: RoleEntity, { email }: UserEntity): RoleView => ({ ...role, email });
