import { secretNamed, secretPlaces, tokensOf, valueAt } from '@config-guardian/values';
import type { Change, JsonValue } from '@config-guardian/values';
import type { Context } from '../command-line/command';
import { shellWord } from '../command-line/shell-word';
import { stop } from '../command-line/stopped';
import { hangingIndent } from '../command-line/terminal-text';
import type { StoredConfig } from '../configs/stored-config';
import type { Project } from '../projects/find-project';
import { describePlaceOf, secretsOf, usedSecrets } from './secrets';

type ApiContext = Pick<Context, 'api' | 'target'>;
type Held = Pick<StoredConfig, 'key' | 'content'>;

/**
 * Fails if a plain string would replace a secret reference. A user who types a new password there most likely means to
 * rotate the secret.
 */
export async function requireKeptSecrets(
  { api, target }: ApiContext,
  project: Project,
  held: Held,
  next: JsonValue,
): Promise<void> {
  const isText = ({ pointer }: { readonly pointer: string }): boolean =>
    typeof valueAt(next, tokensOf(pointer) ?? []) === 'string';
  if (![...secretPlaces(held.content)].some(isText)) return;
  const lost = (await usedSecrets(api, project, [held])).find(isText);
  if (!lost) return;
  const { name } = lost;
  stop(
    'failed',
    hangingIndent([
      `${describePlaceOf(lost)} references the secret ${name}. Nothing was changed.`,
      `To rotate the secret, run: cg secret set ${shellWord(name)}${target}`,
      'To replace the reference with plain text that all project members can read, add --plain.',
    ]),
  );
}

/** Whether the config has unresolved references, which republishing the same content would activate. */
export async function isOnlyNaming({ api }: Pick<Context, 'api'>, project: Project, held: Held): Promise<boolean> {
  if (secretPlaces(held.content).next().done) return false;
  return (await secretsOf(api, project)).some(({ namedBy }) => namedBy.includes(held.key));
}

/** Warns when a reference replaces a plain string, because the old value remains in the history. */
export function tellReplacedTexts(
  { out, target }: Pick<Context, 'out' | 'target'>,
  key: string,
  changes: readonly Change[],
): void {
  for (const { pointer, before, after } of changes) {
    const name = secretNamed(after);
    if (name === undefined || typeof before !== 'string' || before === '') continue;
    const place = describePlaceOf({ key, pointer, name });
    out.tell(
      `The previous value of ${place} is still visible in the history. Change that password or key, then run: cg ` +
        `secret set ${shellWord(name)}${target}`,
    );
  }
}
