import type { InputError } from '../api/refusal';
import type { Context } from '../command-line/command';
import { shellWord } from '../command-line/shell-word';
import { stop } from '../command-line/stopped';
import { describePlace } from '../projects/find-project';
import type { Project } from '../projects/find-project';
import { secretsOf } from './secrets';

/** The commands that put the secrets which these errors miss. `target` names the project, as in all proposed commands. */
export function waysToPut(errors: readonly InputError[], target: string): readonly string[] {
  const names = errors.flatMap(({ keyword, missing }) =>
    keyword === '$secret' && missing !== undefined ? [missing] : [],
  );
  return [...new Set(names)].map((name) => wayToPut(name, target));
}

const wayToPut = (name: string, target: string): string => `To put it: cg secret set ${shellWord(name)}${target}`;

/** As long as a project has no secret, the server takes the name of one for any other content. */
export async function requireSecret({ api, target }: Context, project: Project, name: string): Promise<void> {
  if ((await secretsOf(api, project)).length > 0) return;
  const place = await describePlace(api, project);
  stop('differs', [`${place} has no secret yet, so services would get the name for a value.`, wayToPut(name, target)]);
}
