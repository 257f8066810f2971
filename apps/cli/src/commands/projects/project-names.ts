import type { Api } from '../../api/api';
import { abortCommand } from '../../terminal/command-error';
import { findProjectInName, type Project, qualifiedName } from '../../api/find-project';

/** Returns the name to store for a renamed project. An environment accepts `production` and `shop/production`. */
export async function resolveNewName(api: Api, project: Project, name: string): Promise<string> {
  if (!name.includes('/') || project.parentId === null) return name;
  const prefix = (await qualifiedName(api, project)).slice(0, -project.name.length);
  if (prefix !== '' && name.startsWith(prefix)) return name.slice(prefix.length);
  const other = await findProjectInName(api, name);
  if (other)
    abortCommand('failed', `Cannot move an environment to ${other.name}. Specify the new name without a project.`);
  return name;
}
