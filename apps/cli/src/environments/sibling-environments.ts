import type { Context } from '../command-line/command';
import { quoteForShell } from '../command-line/shell-quoting';
import type { Project } from '../projects/find-project';

/** Lists the project's environments in which the user has a role. */
export async function listEnvironments({ api }: Pick<Context, 'api'>, { id }: Project): Promise<readonly Project[]> {
  const projects = await api.list<Project>('/v1/projects', { include: 'environments' });
  return projects.filter(({ parentId }) => parentId === id);
}

const maxListedKeys = 3;

/** Reminds the user that a change to the base project does not reach any environment until it is promoted. */
export async function remindToPromote(
  context: Pick<Context, 'api' | 'out'>,
  project: Project,
  keys: readonly string[],
): Promise<void> {
  const [first, ...others] = project.parentId === null ? await listEnvironments(context, project) : [];
  if (!first) return;
  const names = [first, ...others].map(({ name }) => name).join(', ');
  const keyArguments = keys.length > maxListedKeys ? '' : ` ${keys.join(' ')}`;
  context.out.message(
    `Not yet promoted to any environment (${names}). To promote it, run: cg promote ${quoteForShell(first.name)}${keyArguments} ` +
      `-p ${quoteForShell(project.name)}`,
  );
}
