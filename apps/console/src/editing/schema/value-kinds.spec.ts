import { compileBundle } from './subschema';
import { nonNullKinds, kindsToChoose } from './value-kinds';

const text = { type: 'string' };
const object = (properties: object, more: object = {}) => ({ type: 'object', properties, ...more });
const $defs = { Mail: object({ to: text }), Call: object({ number: text }) };

describe('the types offered for a new value', () => {
  const labels = (schema: object) =>
    kindsToChoose(compileBundle({ root: schema, referencedSchemas: [] })).map(({ label }) => label);

  it.each([
    ['titles', { oneOf: [object({}, { title: 'Redirect' }), object({}, { title: 'Block' })] }, ['Redirect', 'Block']],
    [
      'their discriminator field',
      { oneOf: ['mail', 'call'].map((kind) => object({ name: text, kind: { const: kind } })) },
      ['mail', 'call'],
    ],
    ['their definitions', { anyOf: [{ $ref: '#/$defs/Mail' }, { $ref: '#/$defs/Call' }], $defs }, ['Mail', 'Call']],
    ['their types', { anyOf: [text, { type: 'integer' }, { type: 'null' }] }, ['Text', 'Number']],
    [
      'their fields',
      { oneOf: [object({ a: text }), object({ b: text, c: text }, { required: ['b'] })] },
      ['Object with a', 'Object with b'],
    ],
  ])('are labelled by %s', (_what, schema, expected) => {
    expect(labels(schema)).toEqual(expected);
  });

  it('offer no choice if the branches are only constraints', () => {
    expect(labels({ ...object({ a: text, b: text }), oneOf: [{ required: ['a'] }, { required: ['b'] }] })).toEqual([
      '',
    ]);
    expect(labels({ anyOf: [text, { type: 'null' }] })).toEqual(['']);
  });

  it('include every type if the value has no schema', () => {
    expect(nonNullKinds(undefined)).toHaveLength(5);
    expect(nonNullKinds(compileBundle({ root: { type: ['integer', 'null'] }, referencedSchemas: [] }))).toEqual([
      { label: 'Number', initial: '""' },
    ]);
    expect(nonNullKinds(compileBundle({ root: { type: 'null' }, referencedSchemas: [] }))).toEqual([]);
  });
});
