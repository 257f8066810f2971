import type { InputError } from '../../api/api-error';
import type { Context } from './command';
import { quoteForShell } from '../../terminal/shell-quoting';
import { abortCommand } from '../../terminal/command-error';
import { type Project, qualifiedName } from '../../api/find-project';
import { listSecrets } from './secrets';

/**
 * Returns a hint for each secret that these errors report as missing. `targetFlags` is appended to the suggested
 * command.
 */
export function missingSecretHints(errors: readonly InputError[], targetFlags: string): readonly string[] {
  const names = errors.flatMap(({ keyword, missing }) =>
    keyword === '$secret' && missing !== undefined ? [missing] : [],
  );
  return [...new Set(names)].map((name) => missingSecretHint(name, targetFlags));
}

export const missingSecretHint = (name: string, targetFlags: string): string =>
  `To create it, run: cg secret set ${quoteForShell(name)}${targetFlags}`;

/** Fails if the project has no secrets at all, because the server would then store a reference as ordinary content. */
export async function requireSecret({ api, targetFlags }: Context, project: Project, name: string): Promise<void> {
  if ((await listSecrets(api, project)).length > 0) return;
  const projectLabel = await qualifiedName(api, project);
  abortCommand('differs', [
    `${projectLabel} has no secrets yet, so services would get the unresolved reference.`,
    missingSecretHint(name, targetFlags),
  ]);
}
