import type { Api } from '../../api/api';
import { abortCommand } from '../../terminal/command-error';
import type { Project } from '../../api/find-project';
import { findProjectInName, labelOf, listVisibleProjects, qualifiedName } from '../../api/find-project';

/** Rejects a name for a base project that already addresses an environment. Other names with a slash are allowed. */
export async function requireProjectName(api: Api, name: string): Promise<void> {
  if (!name.includes('/')) return;
  if ((await listVisibleProjects(api)).some((project) => project.parentId !== null && labelOf(project) === name))
    abortCommand('failed', `"${name}" is already an environment. Choose another name for the project.`);
}

/** Returns the name to store for a renamed project. An environment accepts `production` and `shop/production`. */
export async function resolveNewName(api: Api, project: Project, name: string): Promise<string> {
  if (!name.includes('/')) return name;
  if (project.parentId === null) {
    await requireProjectName(api, name);
    return name;
  }
  const prefix = (await qualifiedName(api, project)).slice(0, -project.name.length);
  if (prefix !== '' && name.startsWith(prefix)) return name.slice(prefix.length);
  const other = await findProjectInName(api, name);
  if (other)
    abortCommand('failed', `Cannot move an environment to ${other.name}. Specify the new name without a project.`);
  return name;
}
