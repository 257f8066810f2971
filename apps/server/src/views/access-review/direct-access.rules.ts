// Lists the access that roles and system administration give to a project, and that API tokens inherit from them.
import type { RoleName } from '../../access/roles/role.entity';
import { roleOf } from '../../access/roles/roles.permissions';
import { groupRoles, roles } from '../../access/roles/roles.table';
import { requireTeam } from '../../access/roles/team.rules';
import { teamMembers, teamRoles } from '../../access/roles/teams.table';
import type { TokenEntity } from '../../access/tokens/token.entity';
import { limitsOf } from '../../access/tokens/token.rules';
import { tokens } from '../../access/tokens/tokens.table';
import { isAdministrator, isAdministratorId } from '../../access/users/administrator.rules';
import { formerEmailOf } from '../../access/users/deleted-users.rules';
import { userGroups } from '../../access/users/user-groups.table';
import { users } from '../../access/users/users.table';
import { hasRestrictedToken } from '../../common/caller';
import type { StateView } from '../../storage/consensus/state/state';
import type { AccessDto } from './access-review.dto';

interface Grant extends Pick<AccessDto, 'role' | 'via' | 'through'> {
  readonly userId: string;
}

export const listAdministratorIds = (state: StateView): readonly string[] =>
  [...state.of(users).all()].filter((user) => isAdministrator(state, user)).map(({ id }) => id);

export function describeUser(state: StateView, userId: string): Pick<AccessDto, 'userId' | 'email' | 'userState'> {
  const user = state.of(users).get(userId);
  if (!user) return { userId, email: formerEmailOf(state, userId), userState: 'deleted' };
  return { userId, email: user.email, userState: user.suspendedAt ? 'suspended' : undefined };
}

function* grantsIn(state: StateView, projectId: string): Generator<Grant> {
  for (const { userId, role } of state.of(roles).list('byProject', [projectId])) yield { userId, role, via: 'role' };
  for (const { teamId, role } of state.of(teamRoles).list('byProject', [projectId])) {
    const through = [requireTeam(state, teamId).name];
    for (const { userId } of state.of(teamMembers).list('byTeam', [teamId]))
      yield { userId, role, via: 'team', through };
  }
  for (const { group, role } of state.of(groupRoles).list('byProject', [projectId]))
    for (const { userId } of state.of(userGroups).list('byGroup', [group]))
      yield { userId, role, via: 'group', through: [group] };
}

/** An audit token reads no config, and a backup contains all of them. */
function roleOfToken(state: StateView, token: TokenEntity, projectId: string): RoleName | null {
  const isAdmin = isAdministratorId(state, token.userId);
  if (token.scope === 'audit') return null;
  if (token.scope === 'backup') return isAdmin ? 'viewer' : null;
  const caller = { actorId: token.userId, token: limitsOf(state, token) };
  return isAdmin && !hasRestrictedToken(caller) ? 'admin' : roleOf(state, caller, projectId);
}

function* tokensOf(state: StateView, userId: string, projectId: string, nowMs: number): Generator<AccessDto> {
  for (const token of state.of(tokens).list('byUser', [userId])) {
    const { name, scope, expiresAt } = token;
    const role = Date.parse(expiresAt) > nowMs ? roleOfToken(state, token, projectId) : null;
    const via = scope === 'backup' ? 'backup' : 'token';
    if (role) yield { kind: 'token', name, ...describeUser(state, userId), role, via, expiresAt };
  }
}

/** `administratorIds` is the same for all projects, so the caller computes it once. */
export function listDirectAccess(
  state: StateView,
  projectId: string,
  administratorIds: readonly string[],
  nowMs: number,
): readonly AccessDto[] {
  const grants: readonly Grant[] = [
    ...grantsIn(state, projectId),
    ...administratorIds.map((userId): Grant => ({ userId, role: 'admin', via: 'system-admin' })),
  ];
  const access: AccessDto[] = [];
  for (const { userId, role, via, through } of grants) {
    const { email = userId, userState } = describeUser(state, userId);
    access.push({ kind: 'user', name: email, userId, email, userState, role, via, through });
  }
  for (const { group, role } of state.of(groupRoles).list('byProject', [projectId]))
    access.push({ kind: 'group', name: group, role, via: 'role' });
  for (const userId of new Set(grants.map((grant) => grant.userId)))
    for (const token of tokensOf(state, userId, projectId, nowMs)) access.push(token);
  return access;
}
