import { findRoundedIntegers } from '../../json/json-text';
import { parseJson, valueOf } from '../../json/json-tree';
import {
  choicesIn,
  childSubschema,
  declaredKinds,
  followReference,
  requiresNumber,
  compileBundle,
  subschemaForValue,
} from './subschema';
import { initialValue, isBlankNumber } from './initial-value';
import { hintOf } from './describe-constraints';

const compile = (root: object | boolean, others: { uri: string; schema: object }[] = []) =>
  compileBundle({ root, referencedSchemas: others });

describe('subschemas of a form', () => {
  it('follows local and external references', () => {
    const subschema = compile(
      {
        properties: { own: { $ref: '#/$defs/port' }, other: { $ref: 'https://example.com/host' } },
        $defs: { port: { type: 'integer', minimum: 1, maximum: 65535 } },
      },
      [{ uri: 'https://example.com/host', schema: { $id: 'https://example.com/host', type: 'string', maxLength: 9 } }],
    );
    expect(hintOf(subschemaForValue(childSubschema(subschema, 'own', {}), 80))).toBe('an integer from 1 to 65535');
    expect(hintOf(subschemaForValue(childSubschema(subschema, 'other', {}), 'a'))).toBe('at most 9 characters');
  });

  it('resolves conditional schemas against the value', () => {
    const subschema = compile({
      properties: { kind: { enum: ['file', 'mail'] } },
      if: { properties: { kind: { const: 'mail' } } },
      then: { properties: { to: { type: 'string' } } },
      else: { properties: { path: { type: 'string' } } },
    });
    const fieldNames = (value: object) => Object.keys(subschemaForValue(subschema, value)?.schema.properties as object);
    expect(fieldNames({ kind: 'mail' })).toEqual(['kind', 'to']);
    expect(fieldNames({ kind: 'file' })).toEqual(['kind', 'path']);
  });

  it('lists enumerated values with their titles', () => {
    const titled = {
      oneOf: [
        { const: 1, title: 'one' },
        { const: 2, title: 'two' },
      ],
    };
    expect(choicesIn(compile(titled))).toEqual([
      { text: '1', label: 'one' },
      { text: '2', label: 'two' },
    ]);
    expect(choicesIn(compile({ enum: ['a', null] }))).toMatchObject([{ text: '"a"' }, { text: 'null' }]);
    expect(choicesIn(compile({ type: 'string' }))).toBeUndefined();
  });

  it('lists enumerated values behind references and keeps their annotations', () => {
    const subschema = compile({
      properties: {
        mode: { $ref: '#/$defs/mode', title: 'Mode' },
        level: { $ref: '#/$defs/same' },
        lost: { $ref: '#/$defs/lost' },
      },
      $defs: {
        mode: { enum: ['fast', 'safe'], description: 'How it works' },
        same: { $ref: '#/$defs/level' },
        level: { oneOf: [{ const: 1, title: 'low' }, { const: 2 }] },
      },
    });
    const mode = childSubschema(subschema, 'mode', { mode: 'fast' });
    expect(choicesIn(mode)).toMatchObject([{ text: '"fast"' }, { text: '"safe"' }]);
    expect(followReference(mode)?.schema).toMatchObject({ title: 'Mode', description: 'How it works' });
    expect(initialValue(mode)).toBe('"fast"');
    expect(choicesIn(childSubschema(subschema, 'level', { level: 1 }))).toMatchObject([
      { label: 'low' },
      { text: '2' },
    ]);
    expect(choicesIn(childSubschema(subschema, 'lost', { lost: 1 }))).toBeUndefined();
  });

  it.each([
    [true, { type: 'integer' }],
    [true, { type: ['number', 'null'] }],
    [true, { $ref: '#/$defs/port', $defs: { port: { type: 'integer' } } }],
    [false, {}],
    [false, true],
    [false, { type: ['integer', 'string'] }],
    [true, { anyOf: [{ type: 'integer' }, { type: 'null' }] }],
    [false, { anyOf: [{ type: 'integer' }, { type: 'null' }, { type: 'string' }] }],
    [false, { anyOf: [{ type: 'integer' }, { type: 'string' }] }],
    [false, { oneOf: [{ type: 'integer' }, { type: 'string' }] }],
  ])('requiresNumber returns %s for %j', (expected, schema) => {
    expect(requiresNumber(compile(schema))).toBe(expected);
  });

  it('builds an initial value with only the required fields', () => {
    const subschema = compile({
      type: 'object',
      required: ['port', 'pool'],
      properties: {
        port: { type: 'integer', minimum: 1024 },
        pool: { type: 'object', required: ['max'], properties: { max: { default: 5 }, min: { type: 'integer' } } },
        host: { type: 'string' },
      },
    });
    expect(initialValue(subschema)).toBe('{"port":1024,"pool":{"max":5}}');
    // A form never contains a number that the user did not type.
    expect(initialValue(subschema, { isForm: true })).toBe('{"pool":{"max":5}}');
  });

  it('builds an initial value that meets the constraints, and ignores an invalid default', () => {
    const initialValueFor = (schema: object) => initialValue(compile(schema));
    expect(initialValueFor({ type: 'array', minItems: 2, items: { enum: ['a', 'b', 'c'] } })).toBe('["a","b"]');
    expect(initialValueFor({ type: 'boolean', default: 'false' })).toBe('false');
    expect(initialValueFor({ oneOf: [{ type: 'object', required: ['a'] }, { type: 'string' }] })).toBe('{"a":""}');
    expect(initialValueFor({ type: 'number', exclusiveMinimum: 0, exclusiveMaximum: 1 })).toBe('0.5');
    expect(initialValueFor({ type: 'integer', maximum: -5 })).toBe('-5');
    expect(initialValueFor({ type: 'integer', minimum: 1, examples: [8080, 9090] })).toBe('8080');
    expect(initialValueFor({ type: 'object', examples: [{ a: 1 }] })).toBe('{}');
  });

  it('gives a Pydantic-style nullable field a non-null initial value', () => {
    const optional = (inner: object) => compile({ anyOf: [inner, { type: 'null' }], default: null });
    expect(initialValue(optional({ type: 'string' }))).toBe('""');
    expect(initialValue(optional({ type: 'array', items: {} }))).toBe('[]');
    expect(initialValue(compile({ type: ['string', 'null'], default: null }))).toBe('""');
    expect(isBlankNumber(optional({ type: 'integer' }))).toBe(true);
    expect(choicesIn(optional({ enum: ['a', 'b'] }))?.map(({ text }) => text)).toEqual(['"a"', '"b"', 'null']);
  });

  it('preserves the digits of large numbers in the schema', () => {
    const text = '{"default":9223372036854775807}';
    const subschema = compileBundle({
      root: JSON.parse(text) as object,
      referencedSchemas: [],
      exactIntegers: findRoundedIntegers(text),
    });
    expect(initialValue(subschema)).toBe('9223372036854775807');
    expect(hintOf(subschema)).toBe('default: 9223372036854775807');
    // JavaScript rounds both to the same number.
    const next = text.replace('807', '808');
    expect(
      initialValue(
        compileBundle({
          root: JSON.parse(next) as object,
          referencedSchemas: [],
          exactIntegers: findRoundedIntegers(next),
        }),
      ),
    ).toBe('9223372036854775808');
  });

  it('returns the same object for an equal result, so fields do not re-render', () => {
    const subschema = compile({
      allOf: [{ $ref: '#/$defs/a' }],
      $defs: { a: { properties: { b: { type: 'string' } } } },
    });
    expect(subschemaForValue(subschema, { b: 'x' })).toBe(subschemaForValue(subschema, { b: 'xy' }));
  });

  it.each([
    true,
    false,
    {},
    { $ref: 'https://example.com/not-there' },
    { $ref: '#' },
    { anyOf: [{ type: 'array', items: { $ref: '#' } }, { type: 'null' }] },
    { type: 'object', additionalProperties: { $ref: '#' }, patternProperties: { '[': {} } },
    { $schema: 'http://json-schema.org/draft-04/schema#', type: 'array', items: [{ type: 'string' }] },
  ])('does not throw for the schema %j', (schema) => {
    const { root } = parseJson('{"a":[1,{"b":null}]}');
    const value = root && valueOf(root);
    const subschema = subschemaForValue(compile(schema), value);
    expect(Array.isArray(declaredKinds(childSubschema(subschema, 'a', value)))).toBe(true);
    expect(typeof hintOf(subschema)).toBe('string');
    expect(() => JSON.parse(initialValue(subschema)) as unknown).not.toThrow();
  });
});
