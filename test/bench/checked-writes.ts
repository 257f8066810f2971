// The contents that cost the server's warnings the most, for `stalls.bench.ts`.
import type { JsonValue } from '@config-guardian/values';

/** Each step changes all of the content's values. */
export type ContentAt = (step: number) => JsonValue;

/** Checks of two contents up to this size run on the main thread, and so do those of one content of twice the size. */
const inlineBytes = 7_900;
const maxContentBytes = 1_000_000;
const maxListDepth = 98;

const times = <Item>(length: number, item: (n: number) => Item): Item[] =>
  Array.from({ length: Math.floor(length) }, (_, n) => item(n));

/** The capital letter makes the server look for duplicate Spring properties. */
const longName = (length: number): string => 'N'.padEnd(length, 'a-');
const digits = (bytes: number, step: number): JsonValue => times(bytes / 2, () => step % 10);
const nest = (value: JsonValue): JsonValue => times(maxListDepth, () => 0).reduce<JsonValue>((N) => ({ N }), value);

/** Odd steps replace the references with plain text. */
const references = (bytes: number, step: number): JsonValue =>
  times(bytes / 16, () => (step % 2 === 0 ? { $secret: 's' } : '{cipher}text'));

/** Odd steps reverse the list. */
function entries(bytes: number, step: number): JsonValue {
  const list = times(bytes / 32, (id) => ({ id, step, Key: 1 }));
  return [{ password: { $secret: 's' }, step }, ...(step % 2 === 0 ? list : list.toReversed())];
}

/** Odd steps add a field, whose name is compared with those of all siblings. */
const siblings = (bytes: number, step: number): JsonValue =>
  Object.fromEntries([
    ...times(bytes / 28, (n) => [`name${n}`, 0]),
    ...times(step % 2, () => [longName(bytes / 2), 0]),
  ]) as JsonValue;

const shapes: Readonly<Record<string, (bytes: number, step: number) => JsonValue>> = {
  'a long name above numbers': (bytes, step) => ({ [longName(Math.min(bytes / 2, 8_000))]: digits(bytes / 2, step) }),
  'a long name above secrets': (bytes, step) => ({ [longName(bytes / 2)]: references(bytes / 2, step) }),
  'a long name beside many': siblings,
  'deep nesting': (bytes, step) => nest(digits(bytes - 600, step)),
  'a wide list of numbers': (bytes, step) => ({ N: digits(bytes, step) }),
  'a wide list of objects': entries,
};

function ofSize(label: string, bytes: number): readonly (readonly [string, ContentAt])[] {
  return Object.entries(shapes).map(([name, shape]) => [`checks: ${label}, ${name}`, (step) => shape(bytes, step)]);
}

/** Even steps are tiny, which leaves the whole inline budget to the odd ones. */
const afterTinyContent = ([name, contentAt]: readonly [string, ContentAt]): readonly [string, ContentAt] => [
  name,
  (step) => (step % 2 === 0 ? { N: step } : contentAt(step)),
];

export const checkedContents: ReadonlyMap<string, ContentAt> = new Map([
  ...ofSize('8 kB', inlineBytes),
  ...ofSize('16 kB', 2 * inlineBytes).map(afterTinyContent),
  ...ofSize('1 MB', maxContentBytes),
]);
