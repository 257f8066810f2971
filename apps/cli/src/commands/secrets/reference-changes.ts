import {
  secretReplacingPlaintext,
  findSecretReferences,
  templateText,
  tokensOf,
  valueAt,
  placeholderNames,
} from '@config-guardian/values';
import type { Change, JsonValue } from '@config-guardian/values';
import type { Context } from '../shared/command';
import { quoteForShell } from '../../terminal/shell-quoting';
import { abortCommand } from '../../terminal/command-error';
import { hangingIndent } from '../../terminal/terminal-text';
import { changesBetween } from '../shared/describe-changes';
import type { StoredConfig } from '../shared/stored-config';
import type { Project } from '../../api/find-project';
import type { SecretReference } from '../shared/secrets';
import { formatReferencePath, listSecrets, findActiveSecretReferences } from '../shared/secrets';

type CurrentConfig = Pick<StoredConfig, 'key' | 'content' | 'source'>;

async function findReplacedReference(
  api: Context['api'],
  project: Project,
  current: CurrentConfig,
  newContent: JsonValue,
) {
  const becomesString = ({ pointer }: { readonly pointer: string }): boolean =>
    typeof valueAt(newContent, tokensOf(pointer) ?? []) === 'string';
  if (![...findSecretReferences(current.content)].some(becomesString)) return undefined;
  return (await findActiveSecretReferences(api, project, [current])).find(becomesString);
}

/** Finds a placeholder in plain text that replaces a template, which need not have used any secret so far. */
function findInactivePlaceholder({ key, content }: CurrentConfig, newContent: JsonValue): SecretReference | undefined {
  for (const { pointer, before, after } of changesBetween(content, newContent)) {
    const [name] = templateText(before) !== undefined && typeof after === 'string' ? placeholderNames(after) : [];
    if (name !== undefined) return { key, pointer, name, isInTemplate: true };
  }
  return undefined;
}

/**
 * Fails if a plain string would replace a secret reference. A user who types a new password there most likely means to
 * rotate the secret. A user who uploads a template again most likely forgot `--template`.
 */
export async function requireReferencesKept(
  { api, targetFlags }: Context,
  project: Project,
  current: CurrentConfig,
  newContent: JsonValue,
): Promise<void> {
  // The node rejects every write to a copy, and names its owner.
  if (current.source) return;
  const replacedReference =
    (await findReplacedReference(api, project, current, newContent)) ?? findInactivePlaceholder(current, newContent);
  // Release 0.3.0 accepts all other replacements without --plain, so scripts may rely on them.
  if (!replacedReference) return;
  const { name, isInTemplate } = replacedReference;
  if (isInTemplate)
    abortCommand(
      'failed',
      hangingIndent([
        `${formatReferencePath(replacedReference)} is a template, and as plain text it would not get the secret ${name}. Nothing was changed.`,
        'To keep it a template, add --template. Inside a file of values, write {"$template": "..."}.',
        'To replace it with plain text, in which services get any placeholders as they are written, add --plain.',
      ]),
    );
  abortCommand(
    'failed',
    hangingIndent([
      `${formatReferencePath(replacedReference)} references the secret ${name}. Nothing was changed.`,
      `To rotate the secret, run: cg secret set ${quoteForShell(name)}${targetFlags}`,
      'To replace the reference with plain text that all project members can read, add --plain.',
    ]),
  );
}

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
