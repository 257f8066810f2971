// Messages about copies: the read-only configs that a project has linked from another project, their owner.
import { formatCount } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/api-schemas';
import { abortCommand } from '../../terminal/command-error';

/** A copy that the server's plan omits. */
export type LinkedConfig = ApiSchemas['LinkedConfigDto'];

export type ConfigSource = LinkedConfig['source'];

/** Returns `platform`, or `platform/production` for an environment. */
export function ownerOf({ projectName, environment }: Pick<ConfigSource, 'projectName' | 'environment'>): string {
  if (projectName === null) return 'a deleted project';
  return environment === null ? projectName : `${projectName}/${environment}`;
}

export const describeLink = (key: string, source: ConfigSource): string =>
  `${key} is linked to ${ownerOf(source)}, and can only be changed there.`;

/** Fails with exit code 1 if the command has left out copies that the user asked it to change. */
export function requireNoneSkipped(copies: readonly { readonly key: string }[]): void {
  if (copies.length === 0) return;
  const keys = [...new Set(copies.map(({ key }) => key))].join(', ');
  abortCommand('differs', `Incomplete: skipped ${formatCount(copies.length, 'linked config')}: ${keys}.`);
}
