import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { stampCreation } from '../../../storage/consensus/stamp';
import { requireUser } from '../../users/user.rules';
import type { RoleName } from '../role.entity';
import { roleGranted } from '../role.events';
import { type RoleView, withEmail } from '../role.rules';
import { projectRole } from '../roles.permissions';
import { roles } from '../roles.table';

export interface GrantRole {
  readonly projectId: string;
  readonly userId: string;
  readonly role: RoleName;
}

/** The permission check has already verified that the project exists. */
export const grantRole = defineCommand<GrantRole, RoleView>({
  type: 'role.grant',
  version: 1,
  requires: projectRole('admin'),
  allowsApiTokens: 'manage',
  apply(state, { projectId, userId, role: name }, context) {
    const user = requireUser(state, userId);
    if (state.of(roles).get(projectId, userId)) reject('role-exists');
    const role = state.of(roles).put({ projectId, userId, role: name, ...stampCreation(context) });
    state.emit(roleGranted({ role }));
    return withEmail(role, user);
  },
  audit: ({ projectId, userId, role }) => ({
    subject: { type: 'role', id: userId, projectId },
    summary: `grant the role ${role} to user ${userId}`,
  }),
});
