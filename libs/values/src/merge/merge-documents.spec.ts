import * as fc from 'fast-check';
import { cases } from '../../../../test/support/runner/cases';
import { jsonText } from '../json/json-text';
import type { JsonObject, JsonValue } from '../json/json-value';
import { parseStored } from '../json/parse-json';
import { type MaybeJson, mergeDocuments, overridesIn } from './merge-documents';

const merge = (base: string, parent: string, derived: string) => {
  const { content, conflicts, agreed } = mergeDocuments({
    base: parseStored(base),
    ours: parseStored(derived),
    theirs: parseStored(parent),
  });
  const pointers = (overrides: typeof conflicts) => overrides.map(({ pointer }) => pointer);
  return { content: jsonText(content), conflicts: pointers(conflicts), agreed: pointers(agreed) };
};

/** Every non-object value, keyed by its path. */
function leaves(value: MaybeJson, path: readonly string[] = []): Map<string, string> {
  if (value === undefined) return new Map();
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    return new Map([[JSON.stringify(path), jsonText(value)]]);
  return new Map(Object.entries(value as JsonObject).flatMap(([name, item]) => [...leaves(item, [...path, name])]));
}

const leaf = fc.oneof(fc.integer({ min: 0, max: 2 }), fc.constantFrom('x', null, true), fc.constantFrom([1], [1, 2]));
const optionalLeaf = fc.option(leaf, { nil: undefined });
/**
 * Documents with a fixed object structure, so that each value merges independently and a flat table can serve as the
 * model.
 */
const fixedShapeDocument = fc
  .record({
    a: optionalLeaf,
    b: fc.record({ c: optionalLeaf, d: fc.record({ e: optionalLeaf }) }),
    'f/~': optionalLeaf,
  })
  .map(roundTrip);
const anyDocument = fc
  .letrec((tie) => ({
    value: fc.oneof({ maxDepth: 3 }, leaf, fc.dictionary(fc.constantFrom('a', 'b', '__proto__'), tie('value'))),
  }))
  .value.map((value) => roundTrip(value));

/** Round-trips through JSON to drop undefined fields. */
function roundTrip(value: unknown): JsonValue {
  return parseStored(JSON.stringify(value));
}

describe('mergeDocuments', () => {
  it("applies the parent's changes and keeps the environment's overrides on top", () => {
    const merged = merge('{"pool":5,"log":"info"}', '{"pool":5,"log":"debug","new":1}', '{"pool":20,"log":"info"}');
    expect(merged).toEqual({ content: '{"pool":20,"log":"debug","new":1}', conflicts: [], agreed: [] });
  });

  it.each([
    ['a value that both changed', '{"a":1}', '{"a":2}', '{"a":3}', '{"a":3}', ['/a'], []],
    ['a value that both changed identically', '{"a":1}', '{"a":2}', '{"a":2}', '{"a":2}', [], ['/a']],
    ['a field that the environment removed', '{"a":1,"b":1}', '{"a":2,"b":1}', '{"b":1}', '{"b":1}', ['/a'], []],
    ['a field that the parent removed', '{"a":1,"b":1}', '{"b":1}', '{"a":1,"b":1}', '{"b":1}', [], []],
    ['a field that both added', '{}', '{"a":{"b":1}}', '{"a":2}', '{"a":2}', ['/a'], []],
    ['an object that both added', '{}', '{"a":{"b":1}}', '{"a":{"c":1}}', '{"a":{"b":1,"c":1}}', [], []],
    ['an equal object that both added', '{}', '{"a":{"b":1}}', '{"a":{"b":1}}', '{"a":{"b":1}}', [], ['/a']],
    [
      'nested objects that both added',
      '{}',
      '{"a":{"b":{"c":1,"d":1}}}',
      '{"a":{"b":{"c":2}}}',
      '{"a":{"b":{"c":2,"d":1}}}',
      ['/a/b/c'],
      [],
    ],
    ['an added object and secret', '{}', '{"a":{"b":1}}', '{"a":{"$secret":"s"}}', '{"a":{"$secret":"s"}}', ['/a'], []],
    ['an added template and object', '{}', '{"a":{"$template":"t"}}', '{"a":{"b":1}}', '{"a":{"b":1}}', ['/a'], []],
    [
      'a secret that became an object',
      '{"a":{"$secret":"s"}}',
      '{"a":{"b":1}}',
      '{"a":{"$secret":"t"}}',
      '{"a":{"$secret":"t"}}',
      ['/a'],
      [],
    ],
    ['an array', '{"a":[1,2]}', '{"a":[1,2,3]}', '{"a":[0,2]}', '{"a":[0,2]}', ['/a'], []],
    ['a value that is no longer an object', '{"a":{"b":1}}', '{"a":1}', '{"a":{"b":2}}', '{"a":{"b":2}}', ['/a'], []],
    ['a name with a slash', '{"a/b":1}', '{"a/b":2}', '{"a/b":3}', '{"a/b":3}', ['/a~1b'], []],
    ['a different field order', '{"a":1,"b":2}', '{"b":2,"a":9}', '{"b":2,"a":1}', '{"b":2,"a":9}', [], []],
    ['a scalar document', '1', '2', '1', '2', [], []],
  ])('merges %s', (_what, base, parent, derived, content, conflicts, agreed) => {
    expect(merge(base, parent, derived)).toEqual({ content, conflicts, agreed });
  });

  it('compares and preserves numbers that JavaScript cannot represent', () => {
    const [one, other] = ['{"id":9007199254740993,"rate":1.0}', '{"id":9007199254740992,"rate":1.0}'];
    expect(merge(one, other, one)).toEqual({ content: other, conflicts: [], agreed: [] });
    expect(merge(one, one, other).content).toBe(other);
  });

  it('matches a flat table model', async () => {
    await fc.assert(
      fc.property(fixedShapeDocument, fixedShapeDocument, fixedShapeDocument, (base, parent, derived) => {
        const { content, conflicts, agreed } = mergeDocuments({ base, ours: derived, theirs: parent });
        const [baseLeaves, parentLeaves, derivedLeaves] = [base, parent, derived].map((value) => leaves(value));
        const expected = new Map<string, string>();
        const expectedOverrides: Record<'conflicts' | 'agreed', string[]> = { conflicts: [], agreed: [] };
        for (const path of new Set([
          ...(parentLeaves?.keys() ?? []),
          ...(derivedLeaves?.keys() ?? []),
          ...(baseLeaves?.keys() ?? []),
        ])) {
          const [baseValue, parentValue, derivedValue] = [
            baseLeaves?.get(path),
            parentLeaves?.get(path),
            derivedLeaves?.get(path),
          ];
          const result = derivedValue === baseValue ? parentValue : derivedValue;
          if (result !== undefined) expected.set(path, result);
          if (derivedValue !== baseValue && parentValue !== baseValue)
            expectedOverrides[derivedValue === parentValue ? 'agreed' : 'conflicts'].push(path);
        }
        expect(Object.fromEntries(leaves(content))).toEqual(Object.fromEntries(expected));
        expect([conflicts.length, agreed.length]).toEqual([
          expectedOverrides.conflicts.length,
          expectedOverrides.agreed.length,
        ]);
      }),
      { numRuns: cases(100) },
    );
  });

  it('is idempotent, and keeps each override until the parent has the same value', async () => {
    await fc.assert(
      fc.property(anyDocument, anyDocument, anyDocument, (base, parent, derived) => {
        const first = mergeDocuments({ base, ours: derived, theirs: parent });
        const second = mergeDocuments({ base: parent, ours: first.content, theirs: parent });
        expect(second).toMatchObject({ conflicts: [], agreed: [] });
        expect(overridesIn(first.content, second.content)).toEqual([]);
        expect(jsonText(mergeDocuments({ base, ours: base, theirs: parent }).content)).toBe(jsonText(parent));
        const remaining = overridesIn(parent, first.content).map(({ pointer }) => pointer);
        for (const { pointer } of first.conflicts)
          expect(
            remaining.filter((candidate) => candidate === pointer || candidate.startsWith(`${pointer}/`)),
          ).not.toEqual([]);
      }),
      { numRuns: cases(100) },
    );
  });

  it('handles a missing document', () => {
    expect(mergeDocuments({ base: { a: 1 }, ours: { a: 1 }, theirs: undefined }).content).toBeUndefined();
    expect(mergeDocuments({ base: { a: 1 }, ours: { a: 2 }, theirs: undefined })).toMatchObject({
      content: { a: 2 },
      conflicts: [{ pointer: '' }],
    });
    expect(mergeDocuments({ base: undefined, ours: { b: 1 }, theirs: { a: 1 } })).toMatchObject({
      content: { b: 1 },
      conflicts: [{ pointer: '' }],
    });
  });
});

describe('overridesIn', () => {
  it('lists each differing value', () => {
    expect(overridesIn({ a: { b: 1, c: 1 }, d: [1] }, { a: { b: 2, e: 1 }, d: [1] })).toEqual([
      { pointer: '/a/b', value: 2, parentValue: 1 },
      { pointer: '/a/c', value: undefined, parentValue: 1 },
      { pointer: '/a/e', value: 1, parentValue: undefined },
    ]);
    expect(overridesIn(undefined, 1)).toEqual([{ pointer: '', value: 1, parentValue: undefined }]);
  });
});
