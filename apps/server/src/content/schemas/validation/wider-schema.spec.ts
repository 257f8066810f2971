import { canonicalText, isJsonArray, isJsonObject, type JsonObject, type JsonValue } from '@config-guardian/values';
import { Pick } from '../../../../../../test/properties/pick';
import { cases } from '../../../../../../test/support/runner/cases';
import { ContentValidator } from '../../../../../../test/support/content/sample-schemas';
import { Rejected } from '../../../common/problems/rejected';
import type { Draft } from './validation.types';
import { isWiderSchema } from './wider-schema';

const wider = (before: JsonValue, after: JsonValue, draft: Draft = '2020-12'): boolean =>
  isWiderSchema({ draft, content: before }, { draft, content: after });

const text = { type: 'string' };
const closed = { properties: { a: text }, additionalProperties: false };
const withPort = (port: JsonObject, keywords: JsonObject): JsonObject => ({ $defs: { port }, ...keywords });
const port = { $ref: '#/$defs/port' };

describe('isWiderSchema', () => {
  it.each<readonly [string, JsonValue, JsonValue]>([
    ['a new field where additional ones are forbidden', closed, { ...closed, properties: { a: text, b: text } }],
    ['a looser limit', { maximum: 5, minLength: 2 }, { maximum: 6, minLength: 1 }],
    ['an additional enum value', { enum: ['a', 1] }, { enum: ['b', 1, 'a'] }],
    ['a field that is no longer required', { required: ['a', 'b'] }, { required: ['b'] }],
    ['number instead of integer', { type: 'integer' }, { type: ['number', 'null'] }],
    ['an additional alternative', { anyOf: [text] }, { anyOf: [text, { type: 'null' }] }],
    ['a wider definition', withPort({ maximum: 1 }, port), withPort({ maximum: 2 }, port)],
    ['removing all constraints', closed, true],
  ])('recognizes a relaxation: %s', (_name, before, after) => {
    expect([wider(before, after), wider(after, before)]).toEqual([true, false]);
  });

  it.each<readonly [string, JsonValue, JsonValue]>([
    ['a constraint on a previously unconstrained field', {}, { properties: { a: text } }],
    ['another pattern', { pattern: 'a' }, { pattern: 'a|b' }],
    [
      'a relaxed definition under not',
      withPort({ maximum: 1 }, { not: port }),
      withPort({ maximum: 2 }, { not: port }),
    ],
    ['a definition in a nonstandard location', { x: text, $ref: '#/x' }, { x: { ...text, minLength: 1 }, $ref: '#/x' }],
    ['an anchor', { $defs: { a: { $anchor: 'x' } } }, { $defs: { a: { $anchor: 'x' } } }],
    ['another $id', { $id: 'https://a.example/b', $ref: 'c' }, { $id: 'https://b.example/b', $ref: 'c' }],
    ['contradictory const and enum', { const: 1 }, { const: 1, enum: [2] }],
  ])('returns false for %s', (_name, before, after) => {
    expect(wider(before, after)).toBe(false);
  });

  it('ignores annotations', () => {
    const [before, after] = [
      { title: 'Old', ...text },
      { title: 'New', description: 'Why', ...text },
    ];
    expect([wider(before, after), wider(after, before)]).toEqual([true, true]);
  });

  it("considers only the keywords of the schema's draft", () => {
    expect(wider({ const: 1 }, { enum: [1] }, 'draft-04')).toBe(false);
    expect(wider({ const: 1 }, { enum: [1] }, 'draft-06')).toBe(true);
    const withSiblings = { definitions: { a: text }, $ref: '#/definitions/a', maximum: 1 };
    expect(wider(withSiblings, { definitions: { a: text }, maximum: 1 }, 'draft-07')).toBe(false);
  });
});

const values = [
  0,
  1,
  2,
  3,
  -1,
  1.5,
  '',
  'x',
  'xyz',
  null,
  true,
  [],
  [1],
  ['x', 1],
  [1, 2, 3],
  [1, 1, [1]],
  {},
  { a: 1 },
  { b: 'x' },
  { a: 1, b: 'x' },
  { a: { a: 2 } },
  { a: [1] },
  { c: 1 },
  { a: null, c: 'xyz' },
].map((value) => JSON.stringify(value));
const fieldNames = ['a', 'b'];

function aSchema(pick: Pick, depth = 3): JsonValue {
  if (depth === 0 || pick.chance(0.1)) return pick.of([true, text, { type: 'integer' }, { maximum: 1 }, false]);
  const inner = (): JsonValue => aSchema(pick, depth - 1);
  const some = <T>(all: readonly T[]): readonly T[] => all.filter(() => pick.chance(0.6));
  const keywords: readonly (readonly [string, () => JsonValue])[] = [
    ['type', () => pick.of<JsonValue>(['integer', 'number', 'string', 'object', 'array', ['string', 'integer']])],
    ['enum', () => [1, ...some([2, 'x', null])]],
    ['const', () => pick.of([1, 'x'])],
    ['maximum', () => pick.below(4)],
    ['exclusiveMinimum', () => pick.below(3) - 1],
    ['maxLength', () => pick.below(4)],
    ['minProperties', () => pick.below(3)],
    ['required', () => some(fieldNames)],
    ['properties', () => Object.fromEntries(some(fieldNames).map((name) => [name, inner()]))],
    ['patternProperties', () => ({ '^[bc]': inner() })],
    ['additionalProperties', inner],
    ['items', inner],
    ['prefixItems', () => [inner()]],
    ['contains', inner],
    ['minContains', () => pick.below(2)],
    ['anyOf', () => [inner(), inner()]],
    ['allOf', () => [inner(), inner()]],
    ['oneOf', () => [inner(), inner()]],
    ['not', inner],
    ['if', inner],
    ['then', inner],
    ['$ref', () => '#/$defs/d'],
  ];
  return Object.fromEntries(
    Array.from({ length: 1 + pick.below(3) }, () => pick.of(keywords)).map(([name, make]) => [name, make()]),
  );
}

/** Applies a few random mutations, which may make the schema invalid. */
function mutate(pick: Pick, value: JsonValue): JsonValue {
  if (pick.chance(0.04)) return aSchema(pick, 1);
  if (typeof value === 'number') return value + pick.of([0, 0, 1, -1]);
  if (isJsonArray(value)) return value.map((item) => mutate(pick, item)).filter(() => pick.chance(0.95));
  if (!isJsonObject(value)) return value;
  const kept = Object.entries(value).filter(() => pick.chance(0.93));
  return Object.fromEntries(kept.map(([name, part]) => [name, mutate(pick, part)]));
}

it('never reports a schema as wider if it rejects a value that the original accepts', async () => {
  const judge = new ContentValidator();
  const verdictsOf = async (schema: JsonValue): Promise<readonly boolean[] | undefined> => {
    try {
      return (await judge.errorsIn(canonicalText(schema), values)).map((errors) => errors.length === 0);
    } catch (error) {
      if (error instanceof Rejected && error.code === 'schema-invalid') return undefined;
      throw error;
    }
  };
  const counterexamples: string[] = [];
  let [compared, seed] = [0, 0];
  try {
    while (compared < cases(20)) {
      const pick = new Pick(++seed);
      const rules = aSchema(pick);
      const before = { $defs: { d: aSchema(pick, 2) }, ...(isJsonObject(rules) ? rules : {}) };
      const after = mutate(pick, before);
      if (canonicalText(before) === canonicalText(after) || !wider(before, after)) continue;
      const [original, next] = [await verdictsOf(before), await verdictsOf(after)];
      if (!original || !next) continue;
      compared += 1;
      if (original.some((isValid, index) => isValid && !next[index]))
        counterexamples.push(`${seed}: ${canonicalText(before)} -> ${canonicalText(after)}`);
    }
  } finally {
    await judge.close();
  }
  expect(counterexamples).toEqual([]);
});
