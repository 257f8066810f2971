import { useQueries, useQuery } from '@tanstack/react-query';
import { currentUserQuery, projectQuery } from '../../api/queries';
import { isProduction, ProjectName } from '../../ui/environment';
import type { NamedProject } from '../../ui/environment';
import type { Project } from '../../ui/project-family';

/** A project or an environment. */
export interface ProjectInfo {
  readonly project: Project;
  /** An environment's base project, if the user has access to it. */
  readonly parent: Project | undefined;
  /** The name of the base project, which is known even if the user has a role only in the environment. */
  readonly parentName?: string | undefined;
}

type ProjectInfos = ReadonlyMap<string, ProjectInfo>;

/** Loads projects by ID, for lists that span several. */
export function useProjectInfos(projectIds: readonly string[]): ProjectInfos {
  const queriesFor = (ids: readonly string[]) => ({
    queries: ids.map((projectId) => ({ ...projectQuery(projectId), retry: false })),
    combine: (results: readonly { readonly data?: Project }[]) => results.flatMap(({ data }) => data ?? []),
  });
  const { data: currentUser } = useQuery(currentUserQuery());
  const projects = useQueries(queriesFor([...new Set(projectIds)]));
  const canSee = (id: string | null): id is string =>
    id !== null &&
    (currentUser?.isAdmin === true || currentUser?.roles.some(({ projectId }) => projectId === id) === true);
  const parents = useQueries(queriesFor([...new Set(projects.map(({ parentId }) => parentId).filter(canSee))]));
  const infoOf = (project: Project): ProjectInfo => ({
    project,
    parent: parents.find(({ id }) => id === project.parentId),
    parentName: currentUser?.roles.find(({ projectId }) => projectId === project.id)?.parentName,
  });
  return new Map(projects.map((project) => [project.id, infoOf(project)]));
}

export const toNamedProject = ({ project: { name, environment }, parent, parentName }: ProjectInfo): NamedProject => ({
  projectName: environment === null ? name : (parent?.name ?? parentName),
  environment,
});

export const isInProduction = (info: ProjectInfo | undefined): boolean =>
  info !== undefined && isProduction(info.project);

export const QualifiedName = ({ info }: { info: ProjectInfo }) => <ProjectName {...toNamedProject(info)} />;
