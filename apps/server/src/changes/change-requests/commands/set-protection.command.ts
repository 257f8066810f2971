import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { stampChange, stampCreation } from '../../../storage/consensus/stamp';
import type { ProtectionEntity } from '../../../access/projects/protection.entity';
import type { Protection } from '../../../access/projects/protection.rules';
import { isWeaker, protectionOf } from '../../../access/projects/protection.rules';
import { protections } from '../../../access/projects/projects.table';
import { projectRole } from '../../../access/roles/roles.permissions';
import { requireActor } from '../../../access/users/users.permissions';

export interface SetProtection extends Protection {
  readonly projectId: string;
}

/** Project admins can add or tighten protection. So that they cannot bypass it, only system administrators weaken it. */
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
