import { JsonText, type JsonValue } from '@config-guardian/values';
import { hideTemplates } from '../../secret-values/templates';
import { formatNames } from './formats';
import { SchemaValidator } from './schema-validator';

const validator = new SchemaValidator({ wallLimitMs: 120_000 });
afterAll(() => validator.close());

const [one, other] = [{ $template: '{{secret a}}' }, { $template: '{{secret b}}' }];
const bundleOf = (schema: object) => ({
  root: { key: JSON.stringify(schema), text: JSON.stringify(schema) },
  references: [],
});
const hide = (content: JsonValue): string => hideTemplates(JSON.stringify(content));
const validate = (schema: object, content: JsonValue) =>
  validator.validate(bundleOf(schema), new JsonText(hide(content)));

const string = (rules: object) => ({ type: 'string', ...rules });
/** Builds a conditional from entries, because the linter takes an object with `then` for a promise. */
const conditional = (condition: object, whenTrue: object | boolean, whenFalse: object | boolean = true): object =>
  Object.fromEntries(['if', 'then', 'else'].map((name, index) => [name, [condition, whenTrue, whenFalse][index]]));
const isHttps = { properties: { url: { pattern: '^https' } } };

describe('a template during validation', () => {
  it.each<[object, JsonValue]>([
    [string({ minLength: 100, maxLength: 200, pattern: '^x' }), one],
    [{ allOf: formatNames.map((format) => ({ format })) }, one],
    [{ $schema: 'http://json-schema.org/draft-04/schema#', format: 'uri', maxLength: 1 }, one],
    [
      { $schema: 'http://json-schema.org/draft-07/schema#', ...conditional({ const: 'a' }, false, { format: 'uri' }) },
      one,
    ],
    [{ enum: [1, 'a'] }, one],
    [{ const: { user: 'a', port: 1 } }, { port: 1, user: one }],
    [{ anyOf: [string({ pattern: '^x' }), { type: 'null' }] }, one],
    [{ oneOf: [string({ format: 'ipv4' }), string({ format: 'ipv6' }), { type: 'null' }] }, one],
    [string({ format: 'uri', not: { const: '' } }), one],
    [{ not: { not: { pattern: '^x' } } }, one],
    [conditional(isHttps, { required: ['ca'] }), { url: one }],
    [conditional(isHttps, true, { required: ['insecure'] }), { url: one }],
    [{ contains: { const: 'a' }, maxContains: 1 }, [one, other]],
    [{ uniqueItems: true }, [one, other, 'a']],
    [{ ...isHttps, unevaluatedProperties: false }, { url: one }],
  ])('is accepted by %j', async (schema, content) => {
    expect(await validate(schema, content)).toEqual({ valid: true, errors: [] });
  });

  it.each<[object, JsonValue]>([
    [{ type: 'integer' }, one],
    [{ type: 'object' }, one],
    [{ enum: [1, null] }, one],
    [{ const: { user: 'a', port: 1 } }, { port: 2, user: one }],
    [{ anyOf: [{ type: 'integer' }, { type: 'null' }] }, one],
    [{ oneOf: [{ type: 'string' }, {}] }, one],
    [{ not: { type: 'string' } }, one],
    [conditional({ type: 'string' }, false), one],
    [conditional(isHttps, { required: ['ca'] }, { required: ['insecure'] }), { url: one }],
    [{ contains: { type: 'string' }, maxContains: 1 }, [one, other]],
    [{ uniqueItems: true }, [one, one]],
    [{ items: { format: 'uri' } }, [one, 'no uri']],
    [{ items: { oneOf: [{ pattern: 'a' }, { pattern: 'b' }] } }, [one, 'ab']],
  ])('is rejected by %j', async (schema, content) => {
    const { valid, errors } = await validate(schema, content);
    expect([valid, errors.length > 0]).toEqual([false, true]);
    expect(JSON.stringify(errors)).not.toContain('ud800');
  });

  it('is named in an error', async () => {
    expect((await validate({ items: { type: 'integer' } }, [1, one])).errors).toEqual([
      { pointer: '/1', keyword: 'type', message: expect.stringContaining('is a template') },
    ]);
  });

  it('is treated alike in a batch', async () => {
    const contents = ['no uri', one, 'https://example.com'].map(hide);
    const results: boolean[] = [];
    while (results.length < contents.length)
      for (const { valid } of await validator.validateMany(bundleOf({ format: 'uri' }), contents.slice(results.length)))
        results.push(valid);
    expect(results).toEqual([false, true, true]);
  });
});
