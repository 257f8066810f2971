import { compareEnvironments } from '@config-guardian/values';
import { Option } from 'commander';
import { ApiError } from '../../api/api-error';
import type { Context } from './command';
import { abortCommand } from '../../terminal/command-error';
import { quoteForShell } from '../../terminal/shell-quoting';
import { type Project, listVisibleProjects } from '../../api/find-project';

export const inPromotionOrder = (environments: readonly Project[]): readonly Project[] =>
  environments.toSorted((a, b) => compareEnvironments(a.environment, b.environment));

/** Lists the project's environments in which the user has a role. */
export async function listEnvironments(
  { api }: Pick<Context, 'api'>,
  { id }: Pick<Project, 'id'>,
): Promise<readonly Project[]> {
  const projects = await api.list<Project>('/v1/projects', { include: 'environments' });
  return projects.filter(({ parentId }) => parentId === id);
}

/** Lists all environments for an admin of the project. Other users see only those in which they have a role. */
export async function listAllEnvironments(
  context: Pick<Context, 'api'>,
  project: Pick<Project, 'id'>,
): Promise<readonly Project[]> {
  return context.api.list<Project>(`/v1/projects/${project.id}/environments`).catch((error: unknown) => {
    const isUnavailable = error instanceof ApiError && (error.status === 403 || error.status === 404);
    if (!isUnavailable) throw error;
    return listEnvironments(context, project);
  });
}

/** Only lists of projects report protection. */
export const formatProtected = ({ isProtected }: Project): string | null =>
  isProtected === undefined ? null : isProtected ? 'yes' : 'no';

export const allEnvironmentsOption = (description: string): Option => new Option('--all-environments', description);

export const baseOnlyOption = (): Option =>
  new Option('--base-only', 'Leave the environments as they are').conflicts('allEnvironments');

export interface ScopeOptions {
  readonly allEnvironments?: true | undefined;
  readonly baseOnly?: true | undefined;
}

/** Fails unless the user has said whether a restriction of the base project also applies to its environments. */
export function requireScope(project: Project, environments: readonly Project[], options: ScopeOptions): void {
  if (environments.length === 0 || options.allEnvironments || options.baseOnly) return;
  const names = environments.map(({ name }) => `${project.name}/${name}`).join(', ');
  abortCommand(
    'failed',
    `Nothing was changed: ${project.name} has environments with their own settings (${names}). ` +
      'Add --all-environments to change them too, or --base-only to leave them as they are, or name one of them.',
  );
}

/** A pattern selects its own projects. */
export function requireNoScope({ allEnvironments, baseOnly }: ScopeOptions): void {
  if (allEnvironments)
    abortCommand('failed', "A pattern cannot be combined with --all-environments. Use one such as 'shop*/*'.");
  if (baseOnly) abortCommand('failed', 'A pattern cannot be combined with --base-only.');
}

/** Returns the environments that a change to the project leaves untouched without `--all-environments`, by name. */
export async function environmentsBelow(
  context: Pick<Context, 'api'>,
  project: Project,
  { allEnvironments, baseOnly }: ScopeOptions,
): Promise<readonly Project[]> {
  if (project.parentId === null)
    return (await listAllEnvironments(context, project)).toSorted((a, b) => (a.name < b.name ? -1 : 1));
  if (allEnvironments) requireBaseProject(project);
  if (baseOnly) requireBaseProject(project, '--base-only');
  return [];
}

export function requireBaseProject({ name, parentId }: Project, flag = '--all-environments'): void {
  if (parentId !== null) abortCommand('failed', `${flag} needs a base project, but ${name} is an environment.`);
}

/** Changes as many of the environments as possible, then fails if any was rejected. */
export async function changeEach(
  environments: readonly Project[],
  change: (environment: Project) => Promise<void>,
): Promise<void> {
  const failures: string[] = [];
  for (const environment of environments)
    await change(environment).catch((error: unknown) => {
      if (!(error instanceof ApiError)) throw error;
      const reason = error.code === 'project-not-found' ? 'You have no role there.' : error.message;
      failures.push(`Could not change ${environment.name}: ${reason}`);
    });
  if (failures.length > 0) abortCommand('failed', failures);
}

const maxListedKeys = 3;

/** Reminds the user that a change to the base project does not reach any environment until it is promoted. */
export async function remindToPromote(
  context: Pick<Context, 'api' | 'out'>,
  project: Project,
  keys: readonly string[],
): Promise<void> {
  if (project.parentId !== null) return;
  const projects = await listVisibleProjects(context.api);
  const [first, ...others] = inPromotionOrder(projects.filter(({ parentId }) => parentId === project.id));
  if (!first) {
    if (projects.find(({ id }) => id === project.id)?.hasEnvironments)
      context.out.message(
        `This changed only the base of ${project.name}. You have no role in its environments, so ask an editor there to promote it.`,
      );
    return;
  }
  const names = [first, ...others].map(({ name }) => name).join(', ');
  const keyArguments = keys.length > maxListedKeys ? '' : ` ${keys.join(' ')}`;
  context.out.message(
    `Not yet promoted to any environment (${names}). To promote it, run: cg promote ${quoteForShell(first.name)}${keyArguments} ` +
      `-p ${quoteForShell(project.name)}`,
  );
}
