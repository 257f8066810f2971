import type { Api } from '../api/api';
import { abortCommand } from '../command-line/command-error';
import { quoteForShell } from '../command-line/shell-quoting';
import type { Project } from './find-project';
import { findProjectInName, qualifiedName } from './find-project';

/** Rejects a name for a base project that would also address an environment of another project. */
export async function requireProjectName(api: Api, name: string, ownId?: string): Promise<void> {
  const other = await findProjectInName(api, name);
  if (!other || other.id === ownId) return;
  const environmentName = name.slice(other.name.length + 1);
  abortCommand(
    'failed',
    `A project cannot be named "${name}", because that addresses an environment of ${other.name}. To create the ` +
      `environment, run: cg env create ${quoteForShell(environmentName)} -p ${quoteForShell(other.name)}`,
  );
}

/** Returns the name to store for a renamed project. An environment accepts `production` and `shop/production`. */
export async function resolveNewName(api: Api, project: Project, name: string): Promise<string> {
  if (!name.includes('/')) return name;
  if (project.parentId === null) {
    await requireProjectName(api, name, project.id);
    return name;
  }
  const prefix = (await qualifiedName(api, project)).slice(0, -project.name.length);
  if (prefix !== '' && name.startsWith(prefix)) return name.slice(prefix.length);
  const other = await findProjectInName(api, name);
  if (other)
    abortCommand('failed', `Cannot move an environment to ${other.name}. Specify the new name without a project.`);
  return name;
}
