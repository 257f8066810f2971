import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { protectionOf } from '../../../access/projects/protection.rules';
import { protections } from '../../../access/projects/projects.table';
import { projectRole } from '../../../access/roles/roles.permissions';
import { requireActor } from '../../../access/users/users.permissions';
import { requireProtectedLinks } from '../../../content/shares/link-protection.rules';

export interface RemoveProtection {
  readonly projectId: string;
}

export const removeProtection = defineCommand<RemoveProtection, null>({
  type: 'protection.lift',
  version: 1,
  since: 3,
  requires: projectRole('admin'),
  apply(state, { projectId }, context) {
    if (!requireActor(state, context).isAdmin) reject('forbidden', 'This needs a system administrator.');
    if (protectionOf(state, projectId)) state.of(protections).delete(projectId);
    requireProtectedLinks(state, projectId);
    return null;
  },
  audit: ({ projectId }) => ({
    subject: { type: 'project', id: projectId, projectId },
    summary: 'lift the protection of the project',
  }),
});
