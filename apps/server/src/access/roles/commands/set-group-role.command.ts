import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import { stampChange, stampCreation } from '../../../storage/consensus/stamp';
import type { GroupRoleEntity } from '../group-role.entity';
import type { RoleName } from '../role.entity';
import { projectRole } from '../roles.permissions';
import { groupRoles } from '../roles.table';

/** Limited because every role check in a project scans its group roles. */
export const maxGroupRoles = 100;

export interface SetGroupRole {
  readonly projectId: string;
  readonly group: string;
  readonly role: RoleName;
  /**
   * `new` grants a role, so the group must not have one yet. `held` changes a role, so the group must already have
   * one.
   */
  readonly when: 'new' | 'held';
}

export const setGroupRole = defineCommand<SetGroupRole, GroupRoleEntity>({
  type: 'group-role.set',
  version: 1,
  since: 3,
  requires: projectRole('admin'),
  allowsApiTokens: 'manage',
  apply(state, { projectId, group, role, when }, context) {
    const current = state.of(groupRoles).get(projectId, group);
    if (when === 'new' && current) reject('role-exists', 'The group has a role here already.');
    if (when === 'held' && !current) reject('role-not-found');
    if (!current && [...state.of(groupRoles).list('byProject', [projectId])].length >= maxGroupRoles)
      reject('validation-failed', `At most ${maxGroupRoles} groups have a role in a project.`);
    return state.of(groupRoles).put({
      ...(current ?? stampCreation(context)),
      projectId,
      group,
      role,
      ...stampChange(context),
    });
  },
  audit: ({ projectId, group, role }) => ({
    subject: { type: 'group', id: group, projectId },
    summary: `give group ${JSON.stringify(group)} the role ${role}`,
  }),
});
