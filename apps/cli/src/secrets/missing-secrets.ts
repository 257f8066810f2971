import type { InputError } from '../api/refusal';
import type { Context } from '../command-line/command';
import { shellWord } from '../command-line/shell-word';
import { stop } from '../command-line/stopped';
import { describePlace } from '../projects/find-project';
import type { Project } from '../projects/find-project';
import { secretsOf } from './secrets';

/**
 * Returns a hint for each secret that these errors report as missing. `target` holds the project flags for the
 * suggested command.
 */
export function waysToPut(errors: readonly InputError[], target: string): readonly string[] {
  const names = errors.flatMap(({ keyword, missing }) =>
    keyword === '$secret' && missing !== undefined ? [missing] : [],
  );
  return [...new Set(names)].map((name) => wayToPut(name, target));
}

const wayToPut = (name: string, target: string): string =>
  `To create it, run: cg secret set ${shellWord(name)}${target}`;

/** Fails if the project has no secrets at all, because the server would then store a reference as ordinary content. */
export async function requireSecret({ api, target }: Context, project: Project, name: string): Promise<void> {
  if ((await secretsOf(api, project)).length > 0) return;
  const place = await describePlace(api, project);
  stop('differs', [
    `${place} has no secrets yet, so services would get the unresolved reference.`,
    wayToPut(name, target),
  ]);
}
