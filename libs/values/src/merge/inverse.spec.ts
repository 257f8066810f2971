import * as fc from 'fast-check';
import { cases } from '../../../../test/support/runner/cases';
import { jsonText } from '../json/json-text';
import type { JsonValue } from '../json/json-value';
import { parseStored } from '../json/parse-json';
import { applyInverse, applyInverses, followBase, inverseOf, leavesOf, rebaseInverse } from './inverse';

/** Undoes the change from `original` to `changed`, after a later write has produced `current`. */
function undo(original: JsonValue, changed: JsonValue, current: JsonValue, writtenPaths?: readonly string[]) {
  const { remaining, conflicts } = rebaseInverse(inverseOf(original, changed), changed, current, writtenPaths);
  return [applyInverse(remaining, current), conflicts];
}

it('restores the exact text, with the position of removed fields and the notation of numbers', () => {
  const original = '{"a":1.0,"__proto__":{"x":9223372036854775807},"c":[1],"d":null}';
  const changed = parseStored('{"new":1,"c":[2]}');
  const stored = jsonText(inverseOf(parseStored(original), changed));
  expect(jsonText(applyInverse(parseStored(stored) as object, changed))).toBe(original);
});

it('keeps a secret reference whole, so that the inverse shows which secret it needs', () => {
  const inverse = inverseOf({ key: { $secret: 'old' } }, { key: { $secret: 'new' } });
  expect(jsonText(inverse)).toContain('{"$secret":"old"}');
});

it.each<[string, JsonValue, JsonValue, JsonValue, JsonValue, string[]]>([
  ['keeps another field', { a: 1, b: 1 }, { a: 2, b: 1 }, { a: 2, b: 3 }, { a: 1, b: 3 }, []],
  ['leaves a value that changed again', { a: 1, b: 1 }, { a: 2, b: 2 }, { a: 3, b: 2 }, { a: 3, b: 1 }, ['/a']],
  ['accepts a value that is already back', { a: 1 }, { a: 2 }, { a: 1 }, { a: 1 }, []],
  ['does not revive a removed parent', { a: { x: 1 } }, { a: {} }, {}, {}, ['/a']],
  ['removes only its own list entry', ['a'], ['a', 'x'], ['y', 'a', 'x', 'z'], ['y', 'a', 'z'], []],
  ['finds its entry after a move', ['a', 'b'], ['a', 'b', 'x'], ['x', 'a', 'b'], ['a', 'b'], []],
  ['returns a removed entry to its neighbor', ['a', 'r'], ['a'], ['y', 'a', 'z'], ['y', 'a', 'r', 'z'], []],
  ['does not duplicate an entry that was added again', ['a', 'r'], ['a'], ['r', 'a'], ['r', 'a'], []],
  ['follows an edited entry', [{ p: 1, n: 'a' }], [{ p: 2, n: 'a' }], [0, { p: 2, n: 'a' }], [0, { p: 1, n: 'a' }], []],
  ['merges inside an entry', [{ p: 1, n: 'a' }], [{ p: 2, n: 'a' }], [{ p: 2, n: 'b' }], [{ p: 1, n: 'b' }], []],
  ['leaves an added entry that was edited', [], ['x', 'y'], ['x', 'z'], ['z'], ['']],
  ['does not revive an edited entry that was removed', ['a', 'b'], ['a', 'x'], ['a'], ['a'], ['']],
  ['leaves a list that it reordered', ['a', 'b'], ['b', 'a'], ['b', 'a', 'c'], ['b', 'a', 'c'], ['']],
  ['removes only its own copy of an entry', [1], [1, 1], [2, 1, 1], [2, 1], []],
  ['removes all copies that it added', [0], [0, 1, 1], [0, 1, 1, 2], [0, 2], []],
  ['leaves a copy that may be the original one', [1], [1, 1], [2, 1], [2, 1], ['']],
])('%s', (_name, original, changed, current, expected, conflicts) => {
  expect(undo(original, changed, current)).toEqual([expected, conflicts]);
});

it('treats a written path as overwritten even if its value is the same', () => {
  const changed = { a: { x: 2, y: 2 }, list: ['p', 'q'] };
  const original = { a: { x: 1, y: 1 }, list: [] };
  expect(undo(original, changed, changed, ['/a/x'])[0]).toEqual({ a: { x: 2, y: 1 }, list: [] });
  expect(undo(original, changed, changed, ['/a'])[0]).toEqual({ a: changed.a, list: [] });
  expect(undo(original, changed, changed, ['/list/1'])[0]).toEqual({ a: original.a, list: ['q'] });
  expect(undo(original, changed, changed, [''])[0]).toEqual(changed);
});

it('restores the new base value, unless the earlier value was an override', () => {
  const current = { inherited: 50, overridden: 50 };
  const inverse = inverseOf({ inherited: 1, overridden: 7 }, current) ?? {};
  const followed = followBase(inverse, { inherited: 1, overridden: 1 }, { inherited: 2, overridden: 2 });
  expect(applyInverse(followed, current)).toEqual({ inherited: 2, overridden: 7 });
});

it('does not follow a promotion into an object that the environment created itself', () => {
  const followed = followBase(inverseOf({ a: 1 }, { a: 1, b: 2 }) ?? {}, undefined, { a: 1, b: 2 });
  expect(applyInverse(followed, { a: 1, b: 2 })).toEqual({ a: 1 });
});

const { document } = fc.letrec<{ document: JsonValue }>((tie) => ({
  document: fc.oneof(
    { maxDepth: 3 },
    fc.nat(5),
    fc.array(tie('document'), { maxLength: 4 }),
    fc.dictionary(fc.constantFrom('a', 'b', 'c'), tie('document'), { noNullPrototype: true }),
  ),
}));

it('restores any document, as a whole or leaf by leaf', async () => {
  await fc.assert(
    fc.property(document, document, (original, changed) => {
      const inverse = inverseOf(original, changed);
      expect(applyInverse(inverse, changed)).toEqual(original);
      expect(
        applyInverses(
          Array.from(leavesOf(inverse), ([, leaf]) => leaf),
          changed,
        ),
      ).toEqual(original);
    }),
  );
});

it('never changes a document without restoring something, and reports what it cannot restore', async () => {
  await fc.assert(
    fc.property(document, document, document, (original, changed, current) => {
      const inverse = inverseOf(original, changed);
      const { remaining, overwritten, conflicts } = rebaseInverse(inverse, changed, current);
      if (conflicts.length > 0) expect(overwritten).toBeDefined();
      if (remaining) expect(applyInverse(remaining, current)).not.toEqual(current);
      if (!remaining && inverse) expect(applyInverse(overwritten, changed)).toEqual(original);
    }),
    { numRuns: cases(400) },
  );
});
