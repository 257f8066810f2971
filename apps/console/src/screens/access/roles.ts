import { queryOptions } from '@tanstack/react-query';
import { api, type ApiSchemas, dataOf } from '../../api/client';
import { joinSentences, messageOf } from '../../api/problem';
import { allMembersQuery, queryClient } from '../../api/queries';
import { ifUnchanged, retryWrite } from '../../api/retry-write';
import type { Project } from '../../ui/project-family';
import { environmentNameOf } from '../../ui/environment';
import { notifySuccess, notifyWarning } from '../../ui/notices';
import { teamRolesQuery } from '../../api/teams';

export type Role = ApiSchemas['RoleName'];

export const roleChoices: readonly { readonly role: Role; readonly description: string }[] = [
  { role: 'viewer', description: 'Reads configs and their history' },
  { role: 'editor', description: 'Also edits and approves' },
  { role: 'admin', description: 'Also manages access and settings' },
];

/** A user, a team or an SSO group. */
export interface Member {
  readonly kind: 'user' | 'team' | 'group';
  /** The user's email address, or the name of the team or group. */
  readonly name: string;
  /** Known once the user has a role. */
  readonly userId?: string;
  readonly teamId?: string;
}

/** A change of a member's role in one environment. `undefined` means no role. */
export interface RoleChange {
  readonly project: Project;
  readonly from: Role | undefined;
  readonly to: Role | undefined;
}

export const labelOf = ({ kind, name }: Member): string => (kind === 'user' ? name : `${kind} ${name}`);

export const listEnvironments = (projects: readonly Project[]): string =>
  new Intl.ListFormat('en').format(projects.map(environmentNameOf));

export const groupRolesQuery = (projectId: string) =>
  queryOptions({
    queryKey: ['project', projectId, 'roles', 'groups'],
    queryFn: ({ signal }) =>
      dataOf(api.GET('/v1/projects/{projectId}/group-roles', { params: { path: { projectId } }, signal })),
  });

interface Grant {
  readonly role: Role;
  readonly modIndex: number;
}

async function fetchGrant({ kind, name, userId, teamId }: Member, projectId: string): Promise<Grant | undefined> {
  if (kind === 'user') {
    const users = await queryClient.fetchQuery({ ...allMembersQuery(projectId), staleTime: 0 });
    return users.find((grant) => grant.userId === userId);
  }
  if (kind === 'team') {
    const teams = await queryClient.fetchQuery({ ...teamRolesQuery(projectId), staleTime: 0 });
    return teams.find((grant) => grant.teamId === teamId);
  }
  const groups = await queryClient.fetchQuery({ ...groupRolesQuery(projectId), staleTime: 0 });
  return groups.items.find(({ group }) => group === name);
}

/** Returns the grant to replace, if it still has the role that the user saw. The server rejects a second grant itself. */
async function requireUnchanged(member: Member, { project, from }: RoleChange): Promise<Grant | undefined> {
  if (from === undefined) return undefined;
  const grant = await fetchGrant(member, project.id);
  if (grant?.role !== from)
    throw new Error(`The role was ${grant ? `changed to ${grant.role}` : 'removed'} elsewhere in the meantime.`);
  return grant;
}

const sendChange = (
  { kind, name, userId = '', teamId = '' }: Member,
  { project: { id: projectId }, from, to: role }: RoleChange,
  replaced: Grant | undefined,
) =>
  retryWrite<unknown>((idempotencyHeader) => {
    const header = replaced ? ifUnchanged(idempotencyHeader, replaced) : idempotencyHeader;
    const params = { path: { projectId, userId }, header };
    if (kind === 'user') {
      if (!role) return dataOf(api.DELETE('/v1/projects/{projectId}/roles/{userId}', { params }));
      if (from) return dataOf(api.PATCH('/v1/projects/{projectId}/roles/{userId}', { params, body: { role } }));
      const body = userId ? { userId, role } : { email: name, role };
      return dataOf(api.POST('/v1/projects/{projectId}/roles', { params, body }));
    }
    if (kind === 'team') {
      const route = '/v1/projects/{projectId}/team-roles';
      const teamParams = { ...params, query: { teamId } };
      if (!role) return dataOf(api.DELETE(route, { params: teamParams }));
      if (from) return dataOf(api.PATCH(route, { params: teamParams, body: { role } }));
      return dataOf(api.POST(route, { params, body: { teamId, role } }));
    }
    const route = '/v1/projects/{projectId}/group-roles';
    const groupParams = { ...params, query: { group: name } };
    if (!role) return dataOf(api.DELETE(route, { params: groupParams }));
    if (from) return dataOf(api.PATCH(route, { params: groupParams, body: { role } }));
    return dataOf(api.POST(route, { params, body: { group: name, role } }));
  });

interface Outcome {
  readonly applied: readonly RoleChange[];
  readonly failed: readonly { readonly project: Project; readonly error: unknown }[];
}

/** Each environment is a separate write, so this applies as many of the changes as possible. */
export async function applyChanges(member: Member, changes: readonly RoleChange[]): Promise<Outcome> {
  const applied: RoleChange[] = [];
  const failed: Outcome['failed'][number][] = [];
  for (const change of changes)
    await requireUnchanged(member, change)
      .then((replaced) => sendChange(member, change, replaced))
      .then(
        () => applied.push(change),
        (error: unknown) => failed.push({ project: change.project, error }),
      );
  // Users can change their own role, and with it the environments that they can read.
  await queryClient.invalidateQueries({ queryKey: ['me'] });
  await queryClient.invalidateQueries({ queryKey: ['project'] });
  return { applied, failed };
}

/** Names the environments that changed. Any failure or caveat turns the notification into a warning. */
export function reportOutcome(
  member: Member,
  { applied, failed }: Outcome,
  { caveats = [], undo }: { readonly caveats?: readonly string[]; readonly undo?: () => void } = {},
): void {
  const subject = { user: '', team: 'Team ', group: 'Group ' }[member.kind] + member.name;
  const results = [...new Set(applied.map(({ to }) => to))].map((role) => {
    const environments = listEnvironments(applied.filter(({ to }) => to === role).map(({ project }) => project));
    return role
      ? `${subject} now has the ${role} role in ${environments}.`
      : `${subject} was removed from ${environments}.`;
  });
  const problems = [
    ...caveats,
    ...failed.map(
      ({ project, error }) => `Could not change ${environmentNameOf(project)}: ${joinSentences([messageOf(error)])}`,
    ),
  ];
  const action = undo && applied.length > 0 ? { label: 'Undo role change', run: undo } : undefined;
  (problems.length > 0 ? notifyWarning : notifySuccess)([...results, ...problems].join(' '), action);
}

export async function revertChanges(member: Member, changes: readonly RoleChange[], caveats: readonly string[] = []) {
  const inverse = changes.map(({ project, from, to }) => ({ project, from: to, to: from }));
  reportOutcome(member, await applyChanges(member, inverse), { caveats });
}

export const describeUnmanaged = (projects: readonly Project[]): readonly string[] =>
  projects.length > 0 ? [`Nothing changed in ${listEnvironments(projects)}, where you are not an admin.`] : [];
