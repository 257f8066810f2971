import type { CommandDefinition } from '../../../storage/consensus/command';
import { type RevokeRole, revokeRole } from '../../roles/commands/revoke-role.command';
import { roleRevoked } from '../../roles/role.events';
import { roles } from '../../roles/roles.table';
import { environments } from '../projects.table';

/**
 * Extends `revokeRole` to revoke the user's role in all environments of the project, including soft-deleted ones, in
 * the same log entry. It lives here because the roles feature must not depend on environments.
 */
export const revokeRoleEverywhere: CommandDefinition<RevokeRole, null> = {
  ...revokeRole,
  apply(state, payload, context) {
    const result = revokeRole.apply(state, payload, context);
    const { userId } = payload;
    for (const { projectId } of state.withDeleted(environments).list('byParent', [payload.projectId])) {
      if (!state.withDeleted(roles).get(projectId, userId)) continue;
      state.of(roles).delete(projectId, userId);
      state.emit(roleRevoked({ projectId, userId }));
    }
    return result;
  },
};
