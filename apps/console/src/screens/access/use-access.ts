import { useQueries } from '@tanstack/react-query';
import type { ApiSchemas } from '../../api/client';
import { allMembersQuery, projectPermissionsQuery } from '../../api/queries';
import { teamRolesQuery } from '../../api/teams';
import type { Project, ProjectFamily } from '../../ui/project-family';
import { groupRolesQuery, type Member } from './roles';
import { combineQueries } from '../../ui/query-view';

type Grant = Pick<ApiSchemas['RoleDto'], 'role' | 'higher' | 'higherTeam'>;

export interface MemberRoles extends Member {
  /** The member's roles by project ID. */
  readonly roles: ReadonlyMap<string, Grant>;
}

/** The roles in a base project and its environments. */
export interface Access extends ProjectFamily {
  /** Groups first, then teams, then users, each sorted by name. */
  readonly members: readonly MemberRoles[];
  /** The projects in which the current user can change roles. */
  readonly managed: readonly Project[];
  readonly unmanaged: readonly Project[];
}

/** Has no data while any list is missing, because that environment would look as if no one had access. */
export function useAccess(family: ProjectFamily) {
  const { accessible, inaccessible } = family;
  const users = useQueries({ queries: accessible.map(({ id }) => allMembersQuery(id)) });
  const groups = useQueries({ queries: accessible.map(({ id }) => groupRolesQuery(id)) });
  const teams = useQueries({ queries: accessible.map(({ id }) => teamRolesQuery(id)) });
  const permissions = useQueries({ queries: accessible.map(({ id }) => projectPermissionsQuery(id)) });
  const all = combineQueries<unknown>([...users, ...groups, ...teams, ...permissions]);

  const members = new Map<string, MemberRoles>();
  for (const [index, { id }] of accessible.entries()) {
    const add = (member: Member, grant: Grant): void => {
      const key = `${member.kind} ${member.name}`;
      members.set(key, { ...member, roles: new Map(members.get(key)?.roles).set(id, grant) });
    };
    for (const grant of users[index]?.data ?? []) add({ kind: 'user', name: grant.email, userId: grant.userId }, grant);
    for (const grant of groups[index]?.data?.items ?? []) add({ kind: 'group', name: grant.group }, grant);
    for (const grant of teams[index]?.data ?? [])
      add({ kind: 'team', name: grant.teamName, teamId: grant.teamId }, grant);
  }
  const managed = accessible.filter((_project, index) => permissions[index]?.data?.permissions.includes('role.change'));
  const access: Access = {
    ...family,
    members: [...members].toSorted(([a], [b]) => a.localeCompare(b)).map(([, member]) => member),
    managed,
    unmanaged: [...accessible.filter((project) => !managed.includes(project)), ...inaccessible],
  };
  return { ...all, data: all.data && access };
}
