// Points out new content that is valid, but that services probably do not get as its author intends.
import { diffJson } from '../diff/json-diff';
import { findNewCiphers } from '../json/cipher-values';
import { appendToken, tokensOf, valueAt } from '../json/json-pointer';
import { isJsonArray, isJsonObject } from '../json/json-value';
import { isSecretOrTemplate, placeholderNames } from '../json/secret-references';
import type { MaybeJson } from '../merge/merge-documents';
import { spellingDistance } from '../text/spelling-distance';
import type { ContentWrite } from './content-risks';
import { createWarning, formatConfigPath } from './warning';
import type { Warning } from './warning';

/** Each new field is compared with all of its siblings. */
const maxCheckedFields = 20;
/** Shorter names, such as `eu` and `es`, often differ in one letter on purpose. */
const minNameLength = 4;

export function findContentHints(write: ContentWrite): readonly Warning[] {
  const { key, before, after } = write;
  const placeholders = Array.from(findPlainPlaceholders(after, before), (pointer) =>
    createWarning(
      'placeholder-unresolved',
      { ...write, pointer },
      `${formatConfigPath(key, pointer)} is not a template, so services get its {{secret NAME}} as it is written. ` +
        'To insert the secret, write the value as {"$template": "..."}.',
    ),
  );
  const ciphers = findNewCiphers(after, before).map((pointer) =>
    createWarning(
      'cipher-unresolved',
      { ...write, pointer },
      `${formatConfigPath(key, pointer)} is a {cipher} value, which services get still encrypted. Use a secret instead.`,
    ),
  );
  return [...findMisspelledFields(write), ...placeholders, ...ciphers];
}

/** Yields the paths of the plain strings with a placeholder that `previous` did not have as plain text at that path. */
function* findPlainPlaceholders(value: MaybeJson, previous: MaybeJson, pointer = ''): Generator<string, void> {
  if (typeof value === 'string') {
    if (value === previous) return;
    const knownNames = new Set(typeof previous === 'string' ? placeholderNames(previous) : []);
    if (placeholderNames(value).some((name) => !knownNames.has(name))) yield pointer;
  } else if (isJsonArray(value) || (isJsonObject(value) && !isSecretOrTemplate(value)))
    for (const [token, child] of Object.entries(value))
      yield* findPlainPlaceholders(child, valueAt(previous ?? null, [token]), appendToken(pointer, token));
}

/** Points out new fields that are named almost like a sibling, because most schemas accept unknown fields. */
function findMisspelledFields({ projectId, key, before, after }: ContentWrite): readonly Warning[] {
  if (before === undefined) return [];
  const added = diffJson(before, after, { maxBytes: Infinity }).changes.filter(({ kind }) => kind === 'added');
  return added.slice(0, maxCheckedFields).flatMap(({ pointer }) => {
    const tokens = tokensOf(pointer) ?? [];
    const name = tokens.at(-1) ?? '';
    const [oldParent, newParent] = [before, after].map((content) => valueAt(content, tokens.slice(0, -1)));
    if (!isJsonObject(oldParent) || !isJsonObject(newParent)) return [];
    const sibling = Object.keys(oldParent).find((other) => Object.hasOwn(newParent, other) && isTypoOf(name, other));
    if (sibling === undefined) return [];
    const message = `${formatConfigPath(key, pointer)} is a new field. Did you mean ${sibling}?`;
    return createWarning('field-misspelled', { projectId, key, pointer }, message);
  });
}

const normalize = (name: string): string => name.toLowerCase().replace(/[-_]/g, '');
const withoutDigits = (name: string): string => name.replace(/\d/g, '');
const sortLetters = (name: string): string => name.split('').sort().join('');

/** Ignores case and separators, and allows one wrong, missing or extra letter, or two swapped ones. */
function isTypoOf(name: string, sibling: string): boolean {
  const isNumbered = withoutDigits(name) === withoutDigits(sibling);
  if (isNumbered || sibling.length < minNameLength) return false;
  const [typed, known] = [normalize(name), normalize(sibling)];
  const distance = spellingDistance(typed, known);
  return distance <= 1 || (distance === 2 && sortLetters(typed) === sortLetters(known));
}
