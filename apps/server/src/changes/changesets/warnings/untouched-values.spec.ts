import { inverseOf, type JsonValue, type MaybeJson, serializeOrNull } from '@config-guardian/values';
import { findUntouchedPath } from './untouched-values';

const find = (original: MaybeJson, before: JsonValue, after: JsonValue, writtenPaths?: readonly string[]) =>
  findUntouchedPath({
    inverse: serializeOrNull(inverseOf(original, before)),
    before: JSON.stringify(before),
    after: JSON.stringify(after),
    writtenPaths,
  });

it.each<[string, MaybeJson, JsonValue, JsonValue, string | null]>([
  ['a sibling in an added object', {}, { max: { a: 1 } }, { max: { a: 1, b: 2 } }, '/max/a'],
  ['a field of a temporary config', undefined, { a: 1, b: 1 }, { a: 2, b: 1 }, '/b'],
  ['an entry of an added list', {}, { ips: ['a'] }, { ips: ['b', 'a'] }, '/ips/1'],
  ['a field of an added entry', [1], [1, { a: 1, b: 1 }], [1, { a: 2, b: 1 }], '/1/b'],
  ['a moved entry', [1, 2, 3], [2, 3, 1], [2, 3, 1, 4], '/2'],
  ['a line of a replaced block', 'a\nb\nc\n', 'a\nx\ny\nc\n', 'a\nX\ny\nc\n', ''],
  ['nothing if the only temporary value is set', {}, { max: { a: 1 } }, { max: { a: 2 } }, null],
  ['nothing if the added object is removed', {}, { max: { a: 1, b: 1 } }, {}, null],
  ['nothing if the other field still expires', { a: 0, b: 0 }, { a: 1, b: 1 }, { a: 2, b: 1 }, null],
  ['nothing if the other entry still expires', [0], [0, 1, 2], [0, 1, 3], null],
  ['nothing if the other line still expires', 'a\nb\nc\n', 'A\nb\nC\n', 'X\nb\nC\n', null],
])('finds %s', (_name, original, before, after, path) => {
  expect(find(original, before, after)).toBe(path);
});

it('counts an unchanged value as set if a patch names it', () => {
  const content = { max: { a: 1, b: 1 } };
  expect(find({}, content, content, ['/max/a'])).toBe('/max/b');
  expect(find({}, content, content, ['/max/a', '/max/b'])).toBeNull();
  expect(find({}, content, content, ['/max'])).toBeNull();
});
