import { compareEnvironments } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/client';

type Role = ApiSchemas['RoleName'];

/** A role in a base project or, with `parentId`, in one of its environments. */
export interface Grant {
  readonly projectId: string;
  readonly projectName: string;
  readonly parentId?: string | null;
  readonly parentName?: string | null;
  readonly role: Role;
}

export interface ProjectRoles {
  readonly baseId: string;
  readonly name: string;
  /** The base project or else the first environment, so that a link leads to a place where the role applies. */
  readonly entryId: string;
  /** The highest role first. An environment of null is the base project. */
  readonly roles: readonly { readonly role: Role; readonly environments: readonly (string | null)[] }[];
}

const highestFirst: readonly Role[] = ['admin', 'editor', 'viewer'];
const environmentOf = ({ parentId, projectName }: Grant): string | null => (parentId ? projectName : null);

/** Turns the roles of a user or a team into one entry for each base project, sorted by name. */
export function groupByProject(grants: readonly Grant[]): readonly ProjectRoles[] {
  const families = new Map<string, readonly [Grant, ...Grant[]]>();
  for (const grant of grants.toSorted((a, b) => compareEnvironments(environmentOf(a), environmentOf(b)))) {
    const baseId = grant.parentId ?? grant.projectId;
    const earlier = families.get(baseId);
    families.set(baseId, earlier ? [...earlier, grant] : [grant]);
  }
  const projects = Array.from(families, ([baseId, family]): ProjectRoles => {
    const [first] = family;
    const roles = highestFirst
      .map((role) => ({ role, environments: family.filter((grant) => grant.role === role).map(environmentOf) }))
      .filter(({ environments }) => environments.length > 0);
    return { baseId, name: first.parentName ?? first.projectName, entryId: first.projectId, roles };
  });
  return projects.sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
}
