import type { JsonValue } from '@config-guardian/values';
import { Rejected } from '../../../common/problems/rejected';
import { SchemaValidator } from './schema-validator';

describe('schema warnings', () => {
  const validator = new SchemaValidator({ wallLimitMs: 120_000 });
  afterAll(() => validator.close());

  const draft07 = 'http://json-schema.org/draft-07/schema#';
  const warningsOf = async (schema: JsonValue): Promise<string[]> =>
    (await validator.inspect(schema, new Map())).warnings.map(({ pointer, message }) => `${pointer} ${message}`);

  it.each<[string, JsonValue, string[]]>([
    [
      'keywords next to $ref in draft-07, which ignores them',
      {
        $schema: draft07,
        definitions: { port: { type: 'integer' } },
        properties: { port: { $ref: '#/definitions/port', maximum: 9, description: 'of the service' } },
      },
      ['/properties/port/maximum is ignored: draft-07 ignores keywords next to $ref. Wrap the reference in allOf'],
    ],
    [
      'keywords next to $ref in 2020-12, which applies them',
      { $defs: { port: { type: 'integer' } }, properties: { port: { $ref: '#/$defs/port', maximum: 9 } } },
      [],
    ],
    ...[
      ['requred', 'required'],
      ['propertys', 'properties'],
      ['mimimum', 'minimum'],
      ['minLenght', 'minLength'],
      ['additionalproperties', 'additionalProperties'],
    ].map(([typed = '', suggestion]): [string, JsonValue, string[]] => [
      `the misspelled keyword ${typed}`,
      { [typed]: 1 },
      [`/${typed} is ignored: unknown keyword. Did you mean ${suggestion}?`],
    ]),
    ['an unknown keyword', { colour: 1 }, ['/colour is ignored: unknown keyword']],
    [
      'a keyword of a later draft',
      { $schema: draft07, dependentRequired: { a: ['b'] } },
      ['/dependentRequired is ignored: not supported in draft-07, only in 2019-09, 2020-12'],
    ],
    [
      'an unknown format',
      { items: { format: 'credit-card' } },
      ['/items/format is not checked: unknown format "credit-card"'],
    ],
    [
      'annotations, editor extensions and data',
      { title: 'a', markdownDescription: 'b', 'x-order': 1, const: { requred: 1 }, examples: [{ requred: 1 }] },
      [],
    ],
  ])('handles %s', async (_name, schema, warnings) => {
    await expect(warningsOf(schema)).resolves.toEqual(warnings);
  });

  it('reports at most 20 warnings', async () => {
    const schema = Object.fromEntries(Array.from({ length: 30 }, (_, n) => [`unknown${n}`, n]));
    await expect(warningsOf(schema)).resolves.toHaveLength(20);
  });

  it.each([
    ['\\Aabc\\Z', '\\A would match the letter A; JSON Schema has ^'],
    ['[\\w]+\\z', '\\z would match the letter z; JSON Schema has $'],
    ['\\_\\p{L}+', '\\p would match the letter p'],
  ])('rejects the pattern %s, which uses an escape from another regex dialect', async (pattern, message) => {
    for (const schema of [{ pattern }, { patternProperties: { [pattern]: true } }] as JsonValue[]) {
      const rejection = await validator.inspect(schema, new Map()).catch((error: unknown) => error);
      expect(rejection).toBeInstanceOf(Rejected);
      expect((rejection as Rejected).detail.errors?.[0]?.message).toContain(message);
    }
  });

  it.each(['^[a-z\\-]+$', '\\_a', "\\'a\\@b", '\\p{L}+', '\\d\\D\\w\\W\\s\\S\\b\\B\\n\\t\\x41\\u0041'])(
    'accepts the pattern %s',
    async (pattern) => {
      await expect(warningsOf({ pattern })).resolves.toEqual([]);
    },
  );
});
