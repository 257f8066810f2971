import { inferSchema } from './infer-schema';
import { parseJson, parseStored } from './parse-json';

it.each([
  ['"text"', { type: 'string' }],
  ['{"$template":"{{secret db}}"}', { type: 'string' }],
  [
    '{"a":1.0,"b":{"$secret":"db"},"c":null}',
    { type: 'object', properties: { a: { type: 'number' }, b: { type: 'string' }, c: {} } },
  ],
  ['[]', { type: 'array' }],
  ['[1,"a",null]', { type: 'array', items: { type: ['number', 'string', 'null'] } }],
  [
    '[{"a":true},{"b":{}}]',
    { type: 'array', items: { type: 'object', properties: { a: { type: 'boolean' }, b: { type: 'object' } } } },
  ],
])('infers only the types of %s', (json, schema) => {
  expect(inferSchema(parseStored(json))).toEqual(schema);
});

it('treats $template as a field of plain data', () => {
  expect(inferSchema([{ $template: 'a' }], { isPlainData: true })).toMatchObject({ items: { type: 'object' } });
});

it('stays within the default depth limit for a value that is nested as deeply as that allows', () => {
  const value = parseStored(`${'{"a":'.repeat(100)}1${'}'.repeat(100)}`);
  expect(() => parseJson(JSON.stringify(inferSchema(value)), { maxDepth: 100 })).not.toThrow();
});
