import type { Api } from '../../api/api';
import type { Project } from '../../api/find-project';

/** Returns a lookup of qualified project names, or undefined if all items belong to one project and need no label. */
export async function loadProjectLabels(
  api: Api,
  items: readonly { readonly projectId: string }[],
): Promise<((projectId: string) => string) | undefined> {
  if (new Set(items.map(({ projectId }) => projectId)).size < 2) return undefined;
  return loadQualifiedNames(api);
}

/** Returns a lookup of names such as `shop/production`, for results that may lie outside the current project. */
export async function loadQualifiedNames(api: Api): Promise<(projectId: string) => string> {
  const projectList = await api.list<Project>('/v1/projects', { include: 'environments' });
  const projects = new Map(projectList.map((project) => [project.id, project]));
  return (projectId) => {
    const { name = projectId, parentName } = projects.get(projectId) ?? {};
    return parentName ? `${parentName}/${name}` : name;
  };
}
