import { useQueries, useQuery } from '@tanstack/react-query';
import { projectQuery, currentUserQuery } from '../../api/queries';
import { isProduction, type NamedProject, ProjectName } from '../../ui/environment';
import type { Project } from '../../ui/project-family';
import { useCanOpen } from '../../api/use-permission';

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
  const canOpen = useCanOpen();
  const projects = useQueries(queriesFor([...new Set(projectIds)]));
  const parentIds = projects.flatMap(({ parentId }) => parentId ?? []).filter(canOpen);
  const parents = useQueries(queriesFor([...new Set(parentIds)]));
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
