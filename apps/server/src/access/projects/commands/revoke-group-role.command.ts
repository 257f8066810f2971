import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { projectRole } from '../../roles/roles.permissions';
import { groupRoles } from '../../roles/roles.table';
import { environments } from '../projects.table';

export interface RevokeGroupRole {
  readonly projectId: string;
  readonly group: string;
}

/** Also revokes the role in all environments of the project, including soft-deleted ones. */
export const revokeGroupRole = defineCommand<RevokeGroupRole, null>({
  type: 'group-role.revoke',
  version: 1,
  since: 3,
  requires: projectRole('admin'),
  allowsApiTokens: 'manage',
  apply(state, { projectId, group }) {
    if (!state.of(groupRoles).get(projectId, group)) reject('role-not-found');
    const environmentIds = Array.from(
      state.withDeleted(environments).list('byParent', [projectId]),
      (environment) => environment.projectId,
    );
    for (const id of [projectId, ...environmentIds])
      if (state.withDeleted(groupRoles).get(id, group)) state.of(groupRoles).delete(id, group);
    return null;
  },
  audit: ({ projectId, group }) => ({
    subject: { type: 'group', id: group, projectId },
    summary: `take the role of group ${JSON.stringify(group)} away`,
  }),
});
