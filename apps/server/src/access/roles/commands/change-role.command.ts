import { checkIfMatch, type Precondition } from '../../../common/http/precondition';
import { defineCommand } from '../../../storage/consensus/command';
import { stampChange } from '../../../storage/consensus/stamp';
import { requireUser } from '../../users/user.rules';
import type { RoleName } from '../role.entity';
import { roleChanged } from '../role.events';
import { requireRole, type RoleView, withEmail } from '../role.rules';
import { projectRole } from '../roles.permissions';
import { roles } from '../roles.table';

export interface ChangeRole {
  readonly projectId: string;
  readonly userId: string;
  readonly role: RoleName;
  readonly ifMatch: Precondition['ifMatch'];
}

export const changeRole = defineCommand<ChangeRole, RoleView>({
  type: 'role.change',
  version: 1,
  requires: projectRole('admin'),
  allowsApiTokens: 'manage',
  apply(state, { projectId, userId, role: name, ifMatch }, context) {
    const current = requireRole(state, projectId, userId);
    checkIfMatch(current, ifMatch);
    const role = state.of(roles).put({ ...current, role: name, ...stampChange(context) });
    state.emit(roleChanged({ role }));
    return withEmail(role, requireUser(state, userId));
  },
  audit: ({ projectId, userId, role }) => ({
    subject: { type: 'role', id: userId, projectId },
    summary: `change the role of user ${userId} to ${role}`,
  }),
});
