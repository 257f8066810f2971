import type { ApplyContext } from '../../storage/consensus/command';
import { stampCreation } from '../../storage/consensus/stamp';
import type { StateView } from '../../storage/consensus/state/state';
import type { WritableState } from '../../storage/consensus/state/transaction';
import { groupRoles, roles } from './roles.table';
import { teamRoles } from './teams.table';

/** Gives a new project the roles that users, SSO groups and teams have in the source. */
export function copyRoles(state: WritableState, sourceId: string, projectId: string, context: ApplyContext): void {
  const stamp = stampCreation(context);
  for (const { userId, role } of state.of(roles).list('byProject', [sourceId]))
    state.of(roles).put({ projectId, userId, role, ...stamp });
  for (const { group, role } of state.of(groupRoles).list('byProject', [sourceId]))
    state.of(groupRoles).put({ projectId, group, role, ...stamp });
  for (const { teamId, role } of state.of(teamRoles).list('byProject', [sourceId]))
    state.of(teamRoles).put({ projectId, teamId, role, ...stamp });
}

/** Returns the number of rows that `copyRoles` would write. */
export const countRoles = (state: StateView, projectId: string): number =>
  [
    ...state.of(roles).list('byProject', [projectId]),
    ...state.of(groupRoles).list('byProject', [projectId]),
    ...state.of(teamRoles).list('byProject', [projectId]),
  ].length;
