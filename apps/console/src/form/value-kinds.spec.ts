import { rulesOf } from './field-rules';
import { kindsBesideNothing, kindsToChoose } from './value-kinds';

const text = { type: 'string' };
const group = (properties: object, more: object = {}) => ({ type: 'object', properties, ...more });
const $defs = { Mail: group({ to: text }), Call: group({ number: text }) };

describe('the types offered for a new value', () => {
  const labels = (schema: object) => kindsToChoose(rulesOf({ root: schema, others: [] })).map(({ label }) => label);

  it.each([
    ['titles', { oneOf: [group({}, { title: 'Redirect' }), group({}, { title: 'Block' })] }, ['Redirect', 'Block']],
    [
      'their discriminator field',
      { oneOf: ['mail', 'call'].map((kind) => group({ name: text, kind: { const: kind } })) },
      ['mail', 'call'],
    ],
    ['their definitions', { anyOf: [{ $ref: '#/$defs/Mail' }, { $ref: '#/$defs/Call' }], $defs }, ['Mail', 'Call']],
    ['their types', { anyOf: [text, { type: 'integer' }, { type: 'null' }] }, ['Text', 'Number']],
    [
      'their fields',
      { oneOf: [group({ a: text }), group({ b: text, c: text }, { required: ['b'] })] },
      ['Object with a', 'Object with b'],
    ],
  ])('are labelled by %s', (_what, schema, expected) => {
    expect(labels(schema)).toEqual(expected);
  });

  it('offer no choice if the branches are only constraints', () => {
    expect(labels({ ...group({ a: text, b: text }), oneOf: [{ required: ['a'] }, { required: ['b'] }] })).toEqual(['']);
    expect(labels({ anyOf: [text, { type: 'null' }] })).toEqual(['']);
  });

  it('include every type if the value has no schema', () => {
    expect(kindsBesideNothing(undefined)).toHaveLength(5);
    expect(kindsBesideNothing(rulesOf({ root: { type: ['integer', 'null'] }, others: [] }))).toEqual([
      { label: 'Number', first: '""' },
    ]);
    expect(kindsBesideNothing(rulesOf({ root: { type: 'null' }, others: [] }))).toEqual([]);
  });
});
