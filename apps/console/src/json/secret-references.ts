import { pointerOf } from '@config-guardian/values';
import type { Change } from './json-changes';
import type { Path, Placed } from './json-tree';
import { itemsOf, membersOf, parseJson } from './json-tree';

/** Matches `{"$secret": "name"}` in JSON text. It cannot match inside a string, where the quotes are escaped. */
const written = /\{\s*"\$secret"\s*:\s*("(?:[^"\\]|\\.)+")\s*\}/g;

export const referenceTo = (name: string): string => JSON.stringify({ $secret: name });

/** The name of the secret that a value references. */
export function secretIn(placed: Placed): string | undefined {
  const [only, ...others] = membersOf(placed);
  const name: unknown = only?.name === '$secret' && others.length === 0 ? only.node.value : undefined;
  return typeof name === 'string' && name !== '' ? name : undefined;
}

function* placesIn(placed: Placed, path: Path): Generator<string> {
  if (secretIn(placed) !== undefined) yield pointerOf(path);
  else {
    for (const [place, item] of itemsOf(placed).entries()) yield* placesIn(item, [...path, place]);
    for (const member of membersOf(placed)) yield* placesIn(member, [...path, member.name]);
  }
}

/** The pointers of the references in a JSON text. */
export function placesOfSecrets(text: string): ReadonlySet<string> {
  const { root } = text.includes('"$secret"') ? parseJson(text) : {};
  return new Set(root && placesIn(root, []));
}

/** Replaces each reference with a placeholder string, since services receive a string there. */
export const withTexts = (text: string): string => text.replaceAll(written, '$1');

/** Replaces each reference with `secret "db"` for display. The result is not valid JSON. */
export const sayingSecrets = (text: string): string => text.replaceAll(written, 'secret $1');

const ofName = /\/\$secret$/;

/** Formats the references in a change for display, including a switch from one secret to another. */
export function sayingChange<Shown extends Change>({ pointer, before, after, ...others }: Shown) {
  const isOther = ofName.test(pointer) && before !== undefined && after !== undefined;
  const say = (text: string | undefined): string | undefined =>
    text === undefined ? undefined : isOther ? `secret ${text}` : sayingSecrets(text);
  return {
    ...others,
    pointer: isOther ? pointer.replace(ofName, '') : pointer,
    before: say(before),
    after: say(after),
  };
}

/** The pointers at which a reference replaces a plaintext string, which remains in the history. */
export const replacedTexts = (changes: readonly Change[]): readonly string[] =>
  changes.flatMap(({ pointer, before = '', after = '' }) =>
    /^"./.test(before) && before !== '""' && secretIn(parseJson(after).root ?? nothing) !== undefined ? pointer : [],
  );

const nothing: Placed = { node: { type: 'null', offset: 0, length: 0 }, source: '' };
