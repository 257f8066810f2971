import { getOwnField, isJsonArray, isJsonObject, isSameJsonValue, type JsonValue } from '@config-guardian/values';

/** A run of adjacent entries in a mapping or sequence, with their values before and after a change. */
export interface Fragment {
  readonly from: number;
  readonly to: number;
  readonly before: JsonValue;
  readonly after: JsonValue;
}

interface Range {
  /** The indexes of the first and last entry. */
  readonly first: number;
  readonly last: number;
}

/**
 * Narrows a change down to the entries around it, because parsing a large file with source positions takes about a
 * second. Entries are identified by indentation alone, so an edit must be verified by parsing the whole text.
 */
export function findFragment(text: string, before: JsonValue, after: JsonValue): Fragment | undefined {
  let fragment: Fragment | undefined;
  let scope: Fragment | undefined = { from: 0, to: text.length, before, after };
  while (scope !== undefined) {
    const starts = entryOffsets(text, scope);
    const names = namesOf(scope.before);
    const range = changedRange(scope.before, scope.after);
    if (!range || starts.length !== names.length) return fragment;
    const { first, last } = range;
    const from: number = starts[first] ?? scope.from;
    const to: number = starts[last + 1] ?? scope.to;
    fragment = { from, to, ...sliceValues(scope, names, range) };
    scope = first === last ? descendInto(text, fragment, names[first] ?? '') : undefined;
  }
  return fragment;
}

/** Descends into a field whose entries start on the next line. */
function descendInto(text: string, { from, to, before, after }: Fragment, name: string): Fragment | undefined {
  const [oldValue, newValue] = [
    isJsonObject(before) && getOwnField(before, name),
    isJsonObject(after) && getOwnField(after, name),
  ];
  const isSameKind =
    (isJsonObject(oldValue) && isJsonObject(newValue)) || (isJsonArray(oldValue) && isJsonArray(newValue));
  const lineEnd = text.indexOf('\n', from) + 1;
  return isSameKind && lineEnd > 0 && lineEnd < to
    ? { from: lineEnd, to, before: oldValue, after: newValue }
    : undefined;
}

const namesOf = (value: JsonValue): readonly string[] =>
  typeof value === 'object' && value !== null ? Object.keys(value) : [];

/** Returns the line offset of each entry, assuming that each starts on its own line. */
function entryOffsets(text: string, { from, to, before }: Fragment): readonly number[] {
  const lines = text.slice(from, to);
  const column = /^( *)[^ #\n]/m.exec(lines.replace(/^---[ \t]*(?:#.*)?$/m, ''))?.[1]?.length ?? 0;
  const entryPattern = isJsonArray(before) ? '-(?=[ \\n])' : '(?!-[ \\n]|--- *$)[^ #\\n]';
  return [...lines.matchAll(new RegExp(`^ {${column}}${entryPattern}`, 'gm'))].map(({ index }) => from + index);
}

/** Returns the range of changed entries, plus one neighbor on each side if entries are added or removed. */
function changedRange(before: JsonValue, after: JsonValue): Range | undefined {
  if (isJsonArray(before) && isJsonArray(after)) {
    const minLength = Math.min(before.length, after.length);
    let [head, tail] = [0, 0];
    while (head < minLength && isSameJsonValue(before[head] ?? null, after[head] ?? null)) head++;
    while (tail < minLength - head && isSameJsonValue(before.at(-1 - tail) ?? null, after.at(-1 - tail) ?? null))
      tail++;
    const padding = before.length === after.length ? 0 : 1;
    return clampRange(before.length, head - padding, before.length - 1 - tail + padding);
  }
  if (!isJsonObject(before) || !isJsonObject(after)) return undefined;
  const names = Object.keys(before);
  const isUnchanged = (name: string): boolean =>
    Object.hasOwn(after, name) && isSameJsonValue(getOwnField(before, name) ?? null, getOwnField(after, name) ?? null);
  const first = names.findIndex((name) => !isUnchanged(name));
  const last = names.findLastIndex((name) => !isUnchanged(name));
  const padding = names.every((name) => Object.hasOwn(after, name)) ? 0 : 1;
  // New fields are added after the last one.
  if (Object.keys(after).some((name) => !Object.hasOwn(before, name)))
    return clampRange(names.length, first < 0 ? names.length - 1 : first - padding, names.length - 1);
  return first < 0 ? undefined : clampRange(names.length, first - padding, last + padding);
}

const clampRange = (count: number, first: number, last: number): Range | undefined =>
  count === 0 ? undefined : { first: Math.max(first, 0), last: Math.min(last, count - 1) };

function sliceValues(
  { before, after }: Fragment,
  names: readonly string[],
  { first, last }: Range,
): Pick<Fragment, 'before' | 'after'> {
  if (isJsonArray(before) && isJsonArray(after))
    return {
      before: before.slice(first, last + 1),
      after: after.slice(first, after.length - (before.length - 1 - last)),
    };
  const namesOutsideRange = new Set(names.filter((_, index) => index < first || index > last));
  const pick = (value: JsonValue): JsonValue =>
    Object.fromEntries(Object.entries(value as object).filter(([name]) => !namesOutsideRange.has(name))) as JsonValue;
  return { before: pick(before), after: pick(after) };
}
