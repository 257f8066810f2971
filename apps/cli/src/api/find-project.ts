import type { ApiSchemas } from './api-schemas';
import { type Api, isId } from './api';
import { ApiError } from './api-error';
import { abortCommand } from '../terminal/command-error';

export type Project = ApiSchemas['ProjectDto'];

export interface LookupOptions {
  /** Lets the name of a base project that the user cannot see stand for any of its environments that they can. */
  readonly acceptsBaseName?: true;
}

/**
 * Finds a project by name or ID, or an environment by `shop/production`. Without a name, returns the only project that
 * the user can see.
 */
export async function findProject(
  api: Api,
  nameOrId: string | undefined,
  options: LookupOptions = {},
): Promise<Project> {
  if (nameOrId === undefined) return findOnlyProject(api);
  if (isId(nameOrId)) return api.get(`/v1/projects/${nameOrId}`);
  const match = await findByName(api, nameOrId);
  if (match) return requireUnambiguous(api, match);
  const parent = await findProjectInName(api, nameOrId);
  if (parent) return findEnvironment(api, parent, nameOrId.slice(parent.name.length + 1));
  const environment = (await listTopLevelProjects(api)).find(
    (project) => labelOf(project) === nameOrId || (options.acceptsBaseName && project.parentName === nameOrId),
  );
  if (environment) return environment;
  return abortCommand(
    'failed',
    `Project "${nameOrId}" was not found, or you have no role in it. ${await describeProjects(api)}`,
  );
}

/** Returns the project `shop` for the name `shop/production`, whether or not it has that environment. */
export async function findProjectInName(api: Api, name: string): Promise<Project | undefined> {
  // Try every slash, because project names may contain slashes too.
  for (let slash = name.lastIndexOf('/'); slash > 0; slash = name.lastIndexOf('/', slash - 1)) {
    const project = await findByName(api, name.slice(0, slash));
    if (project) return project;
  }
  return undefined;
}

/** The API allows a project named `shop/production` alongside the environment `production` of `shop`. */
async function requireUnambiguous(api: Api, project: Project): Promise<Project> {
  const { id, name } = project;
  if (!name.includes('/')) return project;
  const environment = (await listVisibleProjects(api)).find((other) => other.id !== id && labelOf(other) === name);
  if (!environment) return project;
  return abortCommand(
    'failed',
    `"${name}" is both a project (${id}) and an environment (${environment.id}). Specify one by ID, or rename the ` +
      `project: cg project rename ${id} NAME`,
  );
}

/** Returns `shop`, or `shop/production` for an environment. Only projects from a list have `parentName`. */
export const labelOf = ({ name, parentName }: Project): string => (parentName ? `${parentName}/${name}` : name);

/** Keeps the base projects, and the environments whose base project the user cannot see. */
export function withoutNestedEnvironments(projects: readonly Project[]): readonly Project[] {
  const ids = new Set(projects.map(({ id }) => id));
  return projects.filter(({ parentId }) => parentId === null || !ids.has(parentId));
}

export const listVisibleProjects = (api: Api): Promise<readonly Project[]> =>
  api.list<Project>('/v1/projects', { include: 'environments' });

/** Lists the visible base projects, and the environments whose base project the user cannot see. */
const listTopLevelProjects = async (api: Api): Promise<readonly Project[]> =>
  withoutNestedEnvironments(await listVisibleProjects(api));

export async function findEnvironment(api: Api, parent: Project, name: string): Promise<Project> {
  // Only administrators may list a project's environments, so search the environments in which the user has a role
  // instead.
  const projects = await listVisibleProjects(api);
  const environments = projects.filter(({ parentId }) => parentId === parent.id);
  const match = environments.find((environment) => environment.name === name || environment.id === name);
  if (match) return match;
  const names = environments.map((environment) => environment.name).join(', ');
  return abortCommand(
    'failed',
    `${parent.name} has no environment "${name}". ` +
      `${names === '' ? 'It has no environments that you can access.' : `Available environments: ${names}.`}`,
  );
}

/**
 * Like `findProject`, but also accepts the bare name of an environment of `current`. A project with that name takes
 * precedence.
 */
export async function findProjectOrEnvironment(api: Api, current: Project, nameOrId: string): Promise<Project> {
  const project = isId(nameOrId) ? undefined : await findByName(api, nameOrId);
  if (project) return requireUnambiguous(api, project);
  const projects = await listVisibleProjects(api);
  const baseProjectId = current.parentId ?? current.id;
  return (
    projects.find(({ name, parentId }) => name === nameOrId && parentId === baseProjectId) ?? findProject(api, nameOrId)
  );
}

const findByName = async (api: Api, name: string): Promise<Project | undefined> =>
  (await api.list<Project>('/v1/projects', { q: name })).find((project) => project.name === name);

async function findOnlyProject(api: Api): Promise<Project> {
  const { items } = await api.get<ApiSchemas['PageOfProjectDto']>('/v1/projects', { limit: 2 });
  const [firstProject, secondProject] = items.length > 0 ? items : await listTopLevelProjects(api);
  if (firstProject && !secondProject) return firstProject;
  return abortCommand(
    'failed',
    firstProject
      ? `Specify a project with --project or CG_PROJECT. ${await describeProjects(api)}`
      : describeNoProjects(api),
  );
}

async function describeProjects(api: Api): Promise<string> {
  const { items } = await api.get<ApiSchemas['PageOfProjectDto']>('/v1/projects', { limit: 20 });
  const projects = items.length < 20 ? (await listTopLevelProjects(api)).slice(0, 20) : items;
  return projects.length === 0 ? describeNoProjects(api) : `Available projects: ${projects.map(labelOf).join(', ')}.`;
}

const describeNoProjects = ({ url }: Api): string =>
  'You are not a member of any project. A system administrator can create one or grant you a role with cg ' +
  `project create, cg role give, or at ${url}`;

/** Returns `shop`, or `shop/production` for an environment. */
export async function qualifiedName(api: Api, project: Project): Promise<string> {
  const { id, name, parentId, parentName } = project;
  if (parentId === null || parentName) return labelOf(project);
  // The user may have a role only in the environment, and not see its base project.
  const parent = await api.get<Project>(`/v1/projects/${parentId}`).catch((error: unknown) => {
    if (error instanceof ApiError) return undefined;
    throw error;
  });
  if (parent) return `${parent.name}/${name}`;
  return labelOf((await listVisibleProjects(api)).find((listed) => listed.id === id) ?? project);
}
