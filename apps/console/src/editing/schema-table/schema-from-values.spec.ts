import type { JsonNode } from '../../json/json-tree';
import { parseJson } from '../../json/json-tree';
import { schemaFromValues } from './schema-from-values';

const infer = (text: string): object => schemaFromValues([parseJson(text).root as JsonNode]);

describe('schemaFromValues', () => {
  it('infers the types and makes existing fields required', () => {
    expect(infer('{"host":"a","port":80,"rate":1.0,"debug":false,"pool":{"max":5}}')).toEqual({
      type: 'object',
      properties: {
        host: { type: 'string' },
        port: { type: 'integer' },
        rate: { type: 'number' },
        debug: { type: 'boolean' },
        pool: { type: 'object', properties: { max: { type: 'integer' } }, required: ['max'] },
      },
      required: ['host', 'port', 'rate', 'debug', 'pool'],
    });
  });

  it('infers one schema that fits all items of a list', () => {
    expect(infer('[{"a":1,"b":"x"},{"a":1.5},{"a":null,"__proto__":1}]')).toEqual({
      type: 'array',
      items: {
        type: 'object',
        properties: JSON.parse('{"a":{"type":["number","null"]},"b":{"type":"string"},"__proto__":{"type":"integer"}}'),
        required: ['a'],
      },
    });
  });

  it('leaves unknown types unconstrained', () => {
    expect(infer('{"nothing":null,"empty":[],"mixed":[1,"a"]}')).toMatchObject({
      properties: { nothing: {}, empty: { type: 'array' }, mixed: { type: 'array', items: {} } },
    });
    expect(infer('{}')).toEqual({ type: 'object', properties: {} });
  });
});
