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

/** Stops where a text would take the place of a secret: whoever types a new password there means the secret. */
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
      `${describePlaceOf(lost)} is the secret ${name}. Nothing was changed.`,
      `To give the secret another value: cg secret set ${shellWord(name)}${target}`,
      'To put a text there that everybody can read, add --plain.',
    ]),
  );
}

/** Whether publishing the same content again makes references of the names in it. */
export async function isOnlyNaming({ api }: Pick<Context, 'api'>, project: Project, held: Held): Promise<boolean> {
  if (secretPlaces(held.content).next().done) return false;
  return (await secretsOf(api, project)).some(({ namedBy }) => namedBy.includes(held.key));
}

/** For whoever has just put a reference in the place of a text. */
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
      `The history still shows what stood at ${place}. Make it worthless: change that password or key, then cg secret set ${shellWord(name)}${target}`,
    );
  }
}
