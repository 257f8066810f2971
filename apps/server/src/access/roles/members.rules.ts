import type { StateView } from '../../storage/consensus/state/state';
import { isSuspended } from '../users/suspension.rules';
import { userGroups } from '../users/user-groups.table';
import { roleIn } from './role.rules';
import { groupRoles, roles } from './roles.table';
import { teamMembers, teamRoles } from './teams.table';

/** Yields the IDs of the users who have a direct, group or team role in the project. IDs can repeat. */
export function* memberIdsOf(state: StateView, projectId: string): Generator<string> {
  for (const { userId } of state.of(roles).list('byProject', [projectId])) yield userId;
  for (const { group } of state.of(groupRoles).list('byProject', [projectId]))
    for (const { userId } of state.of(userGroups).list('byGroup', [group])) yield userId;
  for (const { teamId } of state.of(teamRoles).list('byProject', [projectId]))
    for (const { userId } of state.of(teamMembers).list('byTeam', [teamId])) yield userId;
}

/** Returns whether the user has the admin role in the project, and no other member who can sign in has it. */
export function isOnlyAdmin(state: StateView, projectId: string, userId: string): boolean {
  if (roleIn(state, projectId, userId) !== 'admin') return false;
  for (const memberId of memberIdsOf(state, projectId))
    if (memberId !== userId && !isSuspended(state, memberId) && roleIn(state, projectId, memberId) === 'admin')
      return false;
  return true;
}
