import { pointerOf } from '@config-guardian/values';
import type { Change } from './json-changes';
import type { Path, JsonNode } from './json-tree';
import { itemsOf, fieldsOf, parseJson } from './json-tree';

/** Matches `{"$secret": "name"}` in JSON text. It cannot match inside a string, where the quotes are escaped. */
const referencePattern = /\{\s*"\$secret"\s*:\s*("(?:[^"\\]|\\.)+")\s*\}/g;

export const referenceTo = (name: string): string => JSON.stringify({ $secret: name });

/** The name of the secret that a value references. */
export function referencedSecret(json: JsonNode): string | undefined {
  const [firstField, ...others] = fieldsOf(json);
  const name: unknown = firstField?.name === '$secret' && others.length === 0 ? firstField.node.value : undefined;
  return typeof name === 'string' && name !== '' ? name : undefined;
}

function* referencePointers(json: JsonNode, path: Path): Generator<string> {
  if (referencedSecret(json) !== undefined) yield pointerOf(path);
  else {
    for (const [index, item] of itemsOf(json).entries()) yield* referencePointers(item, [...path, index]);
    for (const field of fieldsOf(json)) yield* referencePointers(field, [...path, field.name]);
  }
}

/** The pointers of the references in a JSON text. */
export function findSecretPointers(text: string): ReadonlySet<string> {
  const { root } = text.includes('"$secret"') ? parseJson(text) : {};
  return new Set(root && referencePointers(root, []));
}

/** Replaces each reference with a placeholder string, since services receive a string there. */
export const withSecretPlaceholders = (text: string): string => text.replaceAll(referencePattern, '$1');

/** Replaces each reference with `secret "db"` for display. The result is not valid JSON. */
export const formatSecretReferences = (text: string): string => text.replaceAll(referencePattern, 'secret $1');

const secretNameSuffix = /\/\$secret$/;

/** Formats the references in a change for display, including a switch from one secret to another. */
export function formatSecretChange<Item extends Change>({ pointer, before, after, ...others }: Item) {
  const isSecretSwitch = secretNameSuffix.test(pointer) && before !== undefined && after !== undefined;
  const format = (text: string | undefined): string | undefined =>
    text === undefined ? undefined : isSecretSwitch ? `secret ${text}` : formatSecretReferences(text);
  return {
    ...others,
    pointer: isSecretSwitch ? pointer.replace(secretNameSuffix, '') : pointer,
    before: format(before),
    after: format(after),
  };
}

/** The pointers at which a reference replaces a plaintext string, which remains in the history. */
export const findReplacedPlaintext = (changes: readonly Change[]): readonly string[] =>
  changes.flatMap(({ pointer, before = '', after = '' }) =>
    /^"./.test(before) && before !== '""' && referencedSecret(parseJson(after).root ?? nullNode) !== undefined
      ? pointer
      : [],
  );

const nullNode: JsonNode = { node: { type: 'null', offset: 0, length: 0 }, source: '' };
