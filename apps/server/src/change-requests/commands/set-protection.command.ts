import { reject } from '../../common/problems/rejected';
import { defineCommand } from '../../consensus/command';
import { stampChange, stampCreation } from '../../consensus/stamp';
import type { ProtectionEntity } from '../../projects/protection.entity';
import type { Protection } from '../../projects/protection.rules';
import { isWeaker, protectionOf } from '../../projects/protection.rules';
import { protections } from '../../projects/projects.table';
import { projectRole } from '../../roles/roles.permissions';
import { requireActor } from '../../users/users.permissions';

export interface SetProtection extends Protection {
  readonly projectId: string;
}

/**
 * Project admins can add or tighten protection. Weakening it requires a system administrator, or a project admin could
 * bypass it.
 */
export const setProtection = defineCommand<SetProtection, ProtectionEntity>({
  type: 'protection.set',
  version: 1,
  since: 3,
  requires: projectRole('admin'),
  apply(state, { projectId, approvals, undoHours, emergency }, context) {
    const current = protectionOf(state, projectId);
    const requested = { projectId, approvals, undoHours, emergency };
    if (current && isWeaker(current, requested) && !requireActor(state, context).isAdmin)
      reject('forbidden', 'A weaker protection needs a system administrator.');
    return state.of(protections).put({ ...(current ?? stampCreation(context)), ...requested, ...stampChange(context) });
  },
  audit: ({ projectId, approvals, undoHours, emergency }) => ({
    subject: { type: 'project', id: projectId, projectId },
    summary: `protect project: ${approvals} approvals, undo for ${undoHours} hours, emergencies by ${emergency}`,
  }),
});
