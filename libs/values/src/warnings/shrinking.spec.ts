import * as fc from 'fast-check';
import { jsonText } from '../json/json-text';
import type { JsonValue } from '../json/json-value';
import { findShrinking, mayShrink } from './shrinking';

const list = (length: number): number[] => Array.from({ length }, (_, index) => index);
const fields = (count: number, value: JsonValue = 1): JsonValue =>
  Object.fromEntries(list(count).map((index) => [`f${index}`, value]));
const lines = (count: number): string => list(count).join('\n');

const lossOf = (before: JsonValue, after: JsonValue): string | undefined =>
  findShrinking({ projectId: 'shop', key: 'app', before, after })[0]?.message.replace('This change shrinks ', '');

it.each<[JsonValue, JsonValue, string]>([
  [fields(200), fields(3), 'app from 200 to 3 fields.'],
  [list(10), list(4), 'app from 10 to 4 entries.'],
  [lines(10), lines(4), 'app from 10 to 4 lines.'],
  [{ hosts: list(10), other: list(50) }, { hosts: [], other: list(50) }, 'app#/hosts from 10 to 0 entries.'],
  [fields(5, fields(8)), fields(2, fields(8)), 'app from 40 to 16 values.'],
  [fields(20), 'Error: connection refused', 'app from 20 to 1 values.'],
])('finds the loss %#', (before, after, expected) => {
  expect(lossOf(before, after)).toBe(expected);
  expect(mayShrink(jsonText(before), jsonText(after))).toBe(true);
});

it.each<[string, JsonValue, JsonValue]>([
  ['the loss of exactly half', fields(10), fields(5)],
  ['a loss among fewer than ten', fields(9), fields(1)],
  ['growth', list(10), list(100)],
  ['the removal of one section of a larger config', { a: fields(12), b: fields(20) }, { b: fields(20) }],
  ['a text that becomes values', lines(30), fields(3)],
  ['values that become a text', fields(12), lines(12)],
  ['a private key that becomes a secret', { host: 'a', key: lines(28) }, { host: 'a', key: { $secret: 'tls' } }],
])('accepts %s', (_name, before, after) => {
  expect(lossOf(before, after)).toBeUndefined();
});

it('does not parse a write that changes one value', () => {
  expect(mayShrink(jsonText([fields(50), 1, fields(50)]), jsonText([fields(50), 2, fields(50)]))).toBe(false);
});

it('never skips a list or text that loses a stretch of its entries', async () => {
  const entries = fc.array(fc.constantFrom('a', 'n', '\\', ','), { minLength: 10, maxLength: 30 });
  await fc.assert(
    fc.property(entries, fc.nat(5), fc.nat(30), fc.boolean(), (before, start, count, isText) => {
      const toValue = (items: readonly string[]): JsonValue => ({ a: isText ? items.join('\n') : items, z: 1 });
      const [oldValue, newValue] = [toValue(before), toValue(before.toSpliced(start, count))];
      return lossOf(oldValue, newValue) === undefined || mayShrink(jsonText(oldValue), jsonText(newValue));
    }),
  );
});
