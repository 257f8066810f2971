// Points out a new field that is named almost like a sibling, because most schemas accept unknown fields.
import { spellingDistance } from '../text/spelling-distance';
import { findAdditions, type NewField } from './additions';
import type { ContentWrite } from './content-write';
import { createWarning, formatConfigPath, type Warning } from './warning';

/** Each new field is compared with all of its siblings. */
const maxCheckedFields = 20;
/** Shorter names, such as `eu` and `es`, often differ in one letter on purpose. */
const minNameLength = 4;

export function findMisspelledFields(write: ContentWrite): readonly Warning[] {
  const { fields } = findAdditions(write);
  return fields.slice(0, maxCheckedFields).flatMap((field) => findMisspelling(write, field));
}

function findMisspelling({ projectId, key }: ContentWrite, field: NewField): readonly Warning[] {
  const { pointer, name, oldParent, newParent } = field;
  const isMisspelled = matchTypos(name);
  const sibling = Object.keys(oldParent).find((other) => Object.hasOwn(newParent, other) && isMisspelled(other));
  if (sibling === undefined) return [];
  const message = `${formatConfigPath(key, pointer)} is a new field. Did you mean ${sibling}?`;
  return [createWarning('field-misspelled', { projectId, key, pointer }, message)];
}

const normalize = (name: string): string => name.toLowerCase().replace(/[-_]/g, '');
const withoutDigits = (name: string): string => name.replace(/\d/g, '');
const sortLetters = (name: string): string => name.split('').sort().join('');

/** The test ignores case and separators, and allows one wrong, missing or extra letter, or two swapped ones. */
function matchTypos(name: string): (sibling: string) => boolean {
  const [typed, unnumbered] = [normalize(name), withoutDigits(name)];
  return (sibling) => {
    if (sibling.length < minNameLength) return false;
    const known = normalize(sibling);
    const distance = spellingDistance(typed, known);
    if (distance > 2 || withoutDigits(sibling) === unnumbered) return false;
    return distance <= 1 || sortLetters(typed) === sortLetters(known);
  };
}
