import type { JsonValue } from '@config-guardian/values';
import { isJsonArray, isJsonObject, isSameJsonValue, member } from '@config-guardian/values';

/** A run of adjacent entries in a mapping or sequence, with their values before and after a change. */
export interface Part {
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
export function partAround(text: string, before: JsonValue, after: JsonValue): Part | undefined {
  let found: Part | undefined;
  let whole: Part | undefined = { from: 0, to: text.length, before, after };
  while (whole !== undefined) {
    const starts = startsOf(text, whole);
    const names = namesOf(whole.before);
    const range = rangeOf(whole.before, whole.after);
    if (!range || starts.length !== names.length) return found;
    const { first, last } = range;
    const from: number = starts[first] ?? whole.from;
    const to: number = starts[last + 1] ?? whole.to;
    found = { from, to, ...valuesIn(whole, names, range) };
    whole = first === last ? belowName(text, found, names[first] ?? '') : undefined;
  }
  return found;
}

/** Descends into a field whose entries start on the next line. */
function belowName(text: string, { from, to, before, after }: Part, name: string): Part | undefined {
  const [old, now] = [isJsonObject(before) && member(before, name), isJsonObject(after) && member(after, name)];
  const areAlike = (isJsonObject(old) && isJsonObject(now)) || (isJsonArray(old) && isJsonArray(now));
  const lineEnd = text.indexOf('\n', from) + 1;
  return areAlike && lineEnd > 0 && lineEnd < to ? { from: lineEnd, to, before: old, after: now } : undefined;
}

const namesOf = (value: JsonValue): readonly string[] =>
  typeof value === 'object' && value !== null ? Object.keys(value) : [];

/** Returns the line offset of each entry, assuming that each starts on its own line. */
function startsOf(text: string, { from, to, before }: Part): readonly number[] {
  const lines = text.slice(from, to);
  const column = /^( *)[^ #\n]/m.exec(lines.replace(/^---[ \t]*(?:#.*)?$/m, ''))?.[1]?.length ?? 0;
  const sign = isJsonArray(before) ? '-(?=[ \\n])' : '(?!-[ \\n]|--- *$)[^ #\\n]';
  return [...lines.matchAll(new RegExp(`^ {${column}}${sign}`, 'gm'))].map(({ index }) => from + index);
}

/** Returns the range of changed entries, plus one neighbor on each side if entries are added or removed. */
function rangeOf(before: JsonValue, after: JsonValue): Range | undefined {
  if (isJsonArray(before) && isJsonArray(after)) {
    const shorter = Math.min(before.length, after.length);
    let [head, tail] = [0, 0];
    while (head < shorter && isSameJsonValue(before[head] ?? null, after[head] ?? null)) head++;
    while (tail < shorter - head && isSameJsonValue(before.at(-1 - tail) ?? null, after.at(-1 - tail) ?? null)) tail++;
    const wider = before.length === after.length ? 0 : 1;
    return within(before.length, head - wider, before.length - 1 - tail + wider);
  }
  if (!isJsonObject(before) || !isJsonObject(after)) return undefined;
  const names = Object.keys(before);
  const isStill = (name: string): boolean =>
    Object.hasOwn(after, name) && isSameJsonValue(member(before, name) ?? null, member(after, name) ?? null);
  const first = names.findIndex((name) => !isStill(name));
  const last = names.findLastIndex((name) => !isStill(name));
  const wider = names.every((name) => Object.hasOwn(after, name)) ? 0 : 1;
  // New fields are added after the last one.
  if (Object.keys(after).some((name) => !Object.hasOwn(before, name)))
    return within(names.length, first < 0 ? names.length - 1 : first - wider, names.length - 1);
  return first < 0 ? undefined : within(names.length, first - wider, last + wider);
}

const within = (count: number, first: number, last: number): Range | undefined =>
  count === 0 ? undefined : { first: Math.max(first, 0), last: Math.min(last, count - 1) };

function valuesIn(
  { before, after }: Part,
  names: readonly string[],
  { first, last }: Range,
): Pick<Part, 'before' | 'after'> {
  if (isJsonArray(before) && isJsonArray(after))
    return {
      before: before.slice(first, last + 1),
      after: after.slice(first, after.length - (before.length - 1 - last)),
    };
  const others = new Set(names.filter((_, place) => place < first || place > last));
  const part = (value: JsonValue): JsonValue =>
    Object.fromEntries(Object.entries(value as object).filter(([name]) => !others.has(name))) as JsonValue;
  return { before: part(before), after: part(after) };
}
