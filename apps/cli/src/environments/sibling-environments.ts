import type { Context } from '../command-line/command';
import { shellWord } from '../command-line/shell-word';
import type { Project } from '../projects/find-project';

/** Lists the project's environments in which the user has a role. */
export async function environmentsOf({ api }: Pick<Context, 'api'>, { id }: Project): Promise<readonly Project[]> {
  const all = await api.list<Project>('/v1/projects', { include: 'environments' });
  return all.filter(({ parentId }) => parentId === id);
}

const mostNamed = 3;

/** Reminds the user that a change to the base project does not reach any environment until it is promoted. */
export async function tellUnpromoted(
  context: Pick<Context, 'api' | 'out'>,
  project: Project,
  keys: readonly string[],
): Promise<void> {
  const [first, ...others] = project.parentId === null ? await environmentsOf(context, project) : [];
  if (!first) return;
  const names = [first, ...others].map(({ name }) => name).join(', ');
  const named = keys.length > mostNamed ? '' : ` ${keys.join(' ')}`;
  context.out.tell(
    `Not yet promoted to any environment (${names}). To promote it, run: cg promote ${shellWord(first.name)}${named} ` +
      `-p ${shellWord(project.name)}`,
  );
}
