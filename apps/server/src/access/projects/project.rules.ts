import type { Caller } from '../../common/caller';
import { etagOf } from '../../common/http/etag';
import { reject } from '../../common/problems/rejected';
import type { ProjectScope } from '../../storage/consensus/command.registry';
import type { StateView } from '../../storage/consensus/state/state';
import type { WritableState } from '../../storage/consensus/state/transaction';
import type { RoleName } from '../roles/role.entity';
import { roleOf } from '../roles/roles.permissions';
import type { ApiKeyEntity } from './api-key.entity';
import { parseProjectName, type ProjectIdentity } from './environment.rules';
import type { NamedApiKeyEntity } from './named-api-key.entity';
import type { ProjectEntity } from './project.entity';
import { apiKeys, environments, namedApiKeys, projects, protections } from './projects.table';

/** A project row. It contains no API key, so it is safe to return, store and publish. */
export type ProjectRow = Pick<ProjectEntity, keyof ProjectEntity>;
/** A project with the caller's role. */
export type ProjectView = ProjectRow & ProjectIdentity & { readonly myRole: RoleName | null };

export function findProjectLabel(state: StateView, projectId: string): ProjectScope | undefined {
  const project = state.of(projects).get(projectId);
  if (!project) return undefined;
  const { name, parentId, environment } = parseProjectName(project);
  return { projectName: parentId === null ? name : requireProject(state, parentId).name, environment };
}

/** Returns the current names of a project and its base project, for display. */
export function projectNamesOf(state: StateView, projectId: string) {
  const { name: projectName, parentId } = parseProjectName(requireProject(state, projectId));
  return { projectId, projectName, ...(parentId !== null && { parentName: requireProject(state, parentId).name }) };
}

/** Returns `PROJECT` or `PROJECT/ENVIRONMENT`, for messages. */
export function qualifiedNameOf(state: StateView, projectId: string): string {
  const { projectName, parentName } = projectNamesOf(state, projectId);
  return parentName === undefined ? projectName : `${parentName}/${projectName}`;
}

export function requireProject(state: StateView, projectId: string): ProjectEntity {
  return state.of(projects).get(projectId) ?? reject('project-not-found');
}

export function requireFreeProjectName(state: StateView, name: string, exceptProjectId?: string): void {
  const existing = state.of(projects).find('name', name);
  if (existing && existing.id !== exceptProjectId) reject('name-taken', 'Another project has this name.');
}

export const toProjectView = (state: StateView, caller: Caller, project: ProjectRow): ProjectView => ({
  ...project,
  ...parseProjectName(project),
  myRole: roleOf(state, caller, project.id),
});

/** Only lists have these fields, because they change without changing the project's ETag. */
export type ListedProject = ProjectView & {
  readonly parentName: string | null;
  readonly isProtected: boolean;
  readonly hasEnvironments: boolean;
};

export function toListedProject(state: StateView, caller: Caller, project: ProjectRow): ListedProject {
  const isProtected = state.of(protections).get(project.id) !== undefined;
  const hasEnvironments = [...state.of(environments).list('byParent', [project.id])].length > 0;
  return {
    ...toProjectView(state, caller, project),
    parentName: parentNameOf(state, project),
    isProtected,
    hasEnvironments,
  };
}

export function parentNameOf(state: StateView, project: ProjectRow): string | null {
  const { parentId } = parseProjectName(project);
  return parentId === null ? null : requireProject(state, parentId).name;
}

/** Includes the caller's role, which can change independently of the project. */
export const projectEtag = ({ modIndex, myRole }: Pick<ProjectView, 'modIndex' | 'myRole'>): string =>
  etagOf(modIndex, myRole);

export const namedApiKeysOf = (state: StateView, projectId: string): readonly NamedApiKeyEntity[] =>
  [...state.of(namedApiKeys).list('byProject', [projectId])].sort((a, b) => (a.name < b.name ? -1 : 1));

/**
 * The maximum number of replaced keys in their grace period per project. Beyond that, the key that expires first is
 * revoked.
 */
export const maxKeysInGracePeriod = 4;

/** Sorts by expiry, latest first. Ties are broken by hash, so that the order is the same on every node. */
function latestExpiryFirst(a: ApiKeyEntity, b: ApiKeyEntity): number {
  const [keyA, keyB] = [`${a.expiresAt} ${a.hash}`, `${b.expiresAt} ${b.hash}`];
  return keyA > keyB ? -1 : keyA < keyB ? 1 : 0;
}

/**
 * Retires a project's keys when a new one is generated. If `graceEndsAt` is null, all of them are revoked immediately.
 * Otherwise the current key stays valid until then, and earlier keys keep their expiry times.
 */
export function retireApiKeys(
  state: WritableState,
  projectId: string,
  graceEndsAt: string | null,
  { at, index }: { readonly at: string; readonly index: number },
): void {
  const keys = state.of(apiKeys);
  const projectKeys = [...keys.list('byProject', [projectId])];
  const currentKeys = projectKeys.filter(({ expiresAt }) => expiresAt === null);
  const keysInGracePeriod = projectKeys
    .filter(({ expiresAt }) => expiresAt !== null && expiresAt > at)
    .sort(latestExpiryFirst);
  const retainedKeys =
    graceEndsAt === null ? [] : keysInGracePeriod.slice(0, maxKeysInGracePeriod - currentKeys.length);
  for (const key of projectKeys) if (!retainedKeys.includes(key)) keys.delete(key.hash);
  if (graceEndsAt !== null)
    for (const key of currentKeys) keys.put({ ...key, expiresAt: graceEndsAt, modIndex: index });
}
