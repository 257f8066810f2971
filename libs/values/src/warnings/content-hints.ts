// Points out new content that is valid, but that services probably do not get as its author intends. Small contents are
// checked on the server's main thread, so the cost must stay in proportion to their size, however long the paths are.
import { StructuralIds } from '../diff/structural-ids';
import { appendToken } from '../json/json-pointer';
import { getOwnField, isJsonArray, isJsonObject } from '../json/json-value';
import type { JsonObject, JsonValue } from '../json/json-value';
import { scalarToString } from '../json/scalar-text';
import { isSecretOrTemplate, placeholderNames } from '../json/secret-references';
import type { MaybeJson } from '../merge/merge-documents';
import { spellingDistance } from '../text/spelling-distance';
import type { ContentWrite } from './content-risks';
import { matchEntries } from './list-entries';
import { looksLikePassword } from './password-patterns';
import { createWarning, formatConfigPath, maxWarningsPerCode } from './warning';
import type { Warning, WarningCode } from './warning';

/** Each new field is compared with all of its siblings. */
const maxCheckedFields = 20;
/** Shorter names, such as `eu` and `es`, often differ in one letter on purpose. */
const minNameLength = 4;

/** A string, number or boolean that a write adds or changes. */
interface NewValue {
  readonly pointer: string;
  /** The name of its field, or of its list. */
  readonly name: string;
  readonly text: string;
  readonly previous: MaybeJson;
}

/** A field that a write adds to an existing object. */
interface NewField {
  readonly pointer: string;
  readonly name: string;
  readonly oldParent: JsonObject;
  readonly newParent: JsonObject;
}

interface ValueHint {
  readonly code: WarningCode;
  readonly appliesTo: (value: NewValue) => boolean;
  /** Follows the value's path. */
  readonly message: string;
}

/** Spring Cloud Config Server decrypts such values. A client can do so too, so only new ones deserve a hint. */
const isCipher = ({ text }: NewValue): boolean => text.startsWith('{cipher}');

function addsPlaceholder({ text, previous }: NewValue): boolean {
  if (!text.includes('{{secret')) return false;
  const knownNames = new Set(typeof previous === 'string' ? placeholderNames(previous) : []);
  return placeholderNames(text).some((name) => !knownNames.has(name));
}

/** Plain text in place of a secret and an unresolved reference are risks, and the other two hints are more specific. */
const isPlainPassword = (value: NewValue): boolean =>
  looksLikePassword(value.name, value.text) &&
  value.name !== '$secret' &&
  !isSecretOrTemplate(value.previous) &&
  !isCipher(value) &&
  !addsPlaceholder(value);

const valueHints: readonly ValueHint[] = [
  {
    code: 'placeholder-unresolved',
    appliesTo: addsPlaceholder,
    message:
      'is not a template, so services get its {{secret NAME}} as it is written. ' +
      'To insert the secret, write the value as {"$template": "..."}.',
  },
  {
    code: 'cipher-unresolved',
    appliesTo: isCipher,
    message: 'is a {cipher} value, which services get still encrypted. Use a secret instead.',
  },
  {
    code: 'plain-password',
    appliesTo: isPlainPassword,
    message:
      'looks like a password in plain text, which all project members can read and the history keeps. ' +
      'Use a secret instead.',
  },
];

export function findContentHints(write: ContentWrite): readonly Warning[] {
  const { projectId, key } = write;
  const { values, fields } = findAdditions(write);
  const hints = valueHints.flatMap(({ code, appliesTo, message }) =>
    values
      .filter(appliesTo)
      .slice(0, maxWarningsPerCode)
      .map(({ pointer }) =>
        createWarning(code, { projectId, key, pointer }, `${formatConfigPath(key, pointer)} ${message}`),
      ),
  );
  return [...fields.slice(0, maxCheckedFields).flatMap((field) => findMisspelling(write, field)), ...hints];
}

function findAdditions(write: ContentWrite): { values: readonly NewValue[]; fields: readonly NewField[] } {
  const ids = new StructuralIds();
  const values: NewValue[] = [];
  const fields: NewField[] = [];
  const visitObject = (previous: MaybeJson, object: JsonObject, parentPointer: string): void => {
    for (const [name, field] of Object.entries(object)) {
      const pointer = appendToken(parentPointer, name);
      const previousField = isJsonObject(previous) ? getOwnField(previous, name) : undefined;
      if (isJsonObject(previous) && previousField === undefined)
        fields.push({ pointer, name, oldParent: previous, newParent: object });
      visit(previousField, field, pointer, name);
    }
  };
  const visitList = (
    previous: readonly JsonValue[],
    list: readonly JsonValue[],
    pointer: string,
    name: string,
  ): void => {
    const matches = matchEntries(previous, list, ids);
    const removedIndexes = new Set(
      matches.filter(({ newIndex }) => newIndex === undefined).map(({ oldIndex }) => oldIndex),
    );
    for (const { oldIndex, newIndex } of matches) {
      if (newIndex === undefined) continue;
      // An entry without distinctive values is compared with the removed entry at its index.
      const previousIndex = oldIndex ?? (removedIndexes.has(newIndex) ? newIndex : undefined);
      const previousEntry = previousIndex === undefined ? undefined : previous[previousIndex];
      visit(previousEntry, list[newIndex] ?? null, appendToken(pointer, newIndex), name);
    }
  };
  const visit = (previous: MaybeJson, value: JsonValue, pointer: string, name: string): void => {
    if (isSecretOrTemplate(value) || ids.isSame(previous, value)) return;
    if (isJsonObject(value)) visitObject(previous, value, pointer);
    else if (isJsonArray(value)) visitList(isJsonArray(previous) ? previous : [], value, pointer, name);
    else values.push({ pointer, name, text: scalarToString(value) ?? '', previous });
  };
  visit(write.before, write.after, '', write.key);
  return { values, fields };
}

/** Points out a new field that is named almost like a sibling, because most schemas accept unknown fields. */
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
