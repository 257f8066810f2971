import { type Change, findSecretReferences, secretReplacingPlaintext } from '@config-guardian/values';
import type { Context } from '../shared/command';
import { quoteForShell } from '../../terminal/shell-quoting';
import type { StoredConfig } from '../shared/stored-config';
import type { Project } from '../../api/find-project';
import { formatReferencePath, listSecrets } from '../shared/secrets';

type CurrentConfig = Pick<StoredConfig, 'key' | 'content'>;

/** Whether the config has unresolved references, which republishing the same content would activate. */
export async function hasUnresolvedReferences(
  { api }: Pick<Context, 'api'>,
  project: Project,
  current: CurrentConfig,
): Promise<boolean> {
  if (findSecretReferences(current.content).next().done) return false;
  return (await listSecrets(api, project)).some(({ namedBy }) => namedBy.includes(current.key));
}

/** Warns when a reference or a template replaces a plain string, because the old value remains in the history. */
export function warnAboutExposedValues(
  { out, targetFlags }: Pick<Context, 'out' | 'targetFlags'>,
  key: string,
  changes: readonly Change[],
): void {
  for (const { pointer, before, after } of changes) {
    const name = secretReplacingPlaintext(before, after);
    if (name === undefined) continue;
    const path = formatReferencePath({ key, pointer, name });
    out.message(
      `The previous value of ${path} is still visible in the history. Change that password or key, then run: cg ` +
        `secret set ${quoteForShell(name)} --no-keep${targetFlags}`,
    );
  }
}
