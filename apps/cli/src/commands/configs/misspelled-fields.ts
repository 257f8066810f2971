import { isJsonObject, spellingDistance, tokensOf, valueAt } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import { changesBetween } from '../shared/describe-changes';

/** Each new field is compared with all of its siblings. */
const maxCheckedFields = 20;
/** Shorter names, such as `eu` and `es`, often differ in one letter on purpose. */
const minNameLength = 4;

/** Points out new fields that are named almost like a sibling, because most schemas accept unknown fields. */
export function describeMisspelledFields(key: string, before: JsonValue, after: JsonValue): readonly string[] {
  const added = changesBetween(before, after).filter(({ kind }) => kind === 'added');
  return added.slice(0, maxCheckedFields).flatMap(({ pointer }) => {
    const tokens = tokensOf(pointer) ?? [];
    const name = tokens.at(-1) ?? '';
    const [oldParent, newParent] = [before, after].map((content) => valueAt(content, tokens.slice(0, -1)));
    if (!isJsonObject(oldParent) || !isJsonObject(newParent)) return [];
    const sibling = Object.keys(oldParent).find((other) => Object.hasOwn(newParent, other) && isTypoOf(name, other));
    return sibling === undefined ? [] : `${key}#${pointer} is a new field. Did you mean ${sibling}?`;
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
