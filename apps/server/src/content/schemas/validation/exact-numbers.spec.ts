import { parseStored } from '@config-guardian/values';
import { SchemaValidator } from './schema-validator';

const draft04 = '"$schema":"http://json-schema.org/draft-04/schema#"';
/** Forces the use of Hyperjump instead of Ajv. */
const forceHyperjump = '"unevaluatedProperties":false';

describe('numbers that a double cannot represent', () => {
  const validator = new SchemaValidator({ wallLimitMs: 120_000 });
  afterAll(() => validator.close());

  const validate = async (schema: string, content: string): Promise<string> => {
    const bundle = { root: { key: schema, text: schema }, references: [] };
    await validator.inspect(parseStored(schema), new Map());
    const { valid, errors } = await validator.validate(bundle, parseStored(content));
    return valid ? 'valid' : errors.map(({ pointer, message }) => `${pointer} ${message}`).join('; ');
  };

  const cases: readonly (readonly [keywords: string, content: string, verdict: string])[] = [
    ['"type":"integer"', '9223372036854775807', 'valid'],
    ['"type":"integer"', '1e999999999', 'valid'],
    ['"type":"integer"', '1.0', 'valid'],
    ['"type":"integer"', '9007199254740993.5', ' must be integer, is number'],
    ['"type":"integer"', '1e-400', ' must be integer, is number'],
    ['"type":"string"', '9223372036854775807', ' must be string, is integer'],
    ['"maximum":9223372036854775807', '9223372036854775807', 'valid'],
    [
      '"maximum":9223372036854775807',
      '9223372036854775808',
      ' must be at most 9223372036854775807, is 9223372036854775808',
    ],
    ['"maximum":9223372036854775807', '5', 'valid'],
    [
      '"minimum":-9223372036854775808',
      '-9223372036854775809',
      ' must be at least -9223372036854775808, is -9223372036854775809',
    ],
    ['"minimum":5', '1e-400', ' must be at least 5, is 1e-400'],
    [
      '"exclusiveMaximum":972783798187987123879878123.188781371',
      '972783798187987123879878123.188781371',
      ' must be less than 972783798187987123879878123.188781371, is 972783798187987123879878123.188781371',
    ],
    ['"exclusiveMaximum":972783798187987123879878123.188781371', '972783798187987123879878123.188781370', 'valid'],
    ['"exclusiveMinimum":0', '1e-400', 'valid'],
    ['"multipleOf":0.5', '1e308', 'valid'],
    ['"multipleOf":7', '9223372036854775807', 'valid'],
    ['"multipleOf":10', '9223372036854775807', ' must be a multiple of 10, is 9223372036854775807'],
    ['"enum":[9223372036854775807]', '9223372036854775807.0', 'valid'],
    [
      '"enum":[9223372036854775807]',
      '9223372036854775808',
      ' must be one of 9223372036854775807; is 9223372036854775808',
    ],
    ['"const":0.69999999999999996', '0.7', ' must be 0.69999999999999996, is 0.7'],
    ['"uniqueItems":true', '[9223372036854775807,9223372036854775808]', 'valid'],
    ['"uniqueItems":true', '[9223372036854775807,9.223372036854775807e18]', ' must not contain duplicate items'],
  ];

  it.each(cases)('{%s} validates %s by its exact value in both engines', async (keywords, content, verdict) => {
    await expect(validate(`{${keywords}}`, content)).resolves.toBe(verdict);
    await expect(validate(`{${keywords},${forceHyperjump}}`, content)).resolves.toBe(verdict);
  });

  it('supports the exclusive limits of draft-04', async () => {
    const schema = `{${draft04},"maximum":9223372036854775807,"exclusiveMaximum":true}`;
    await expect(validate(schema, '9223372036854775806')).resolves.toBe('valid');
    await expect(validate(schema, '9223372036854775807')).resolves.toContain('must be less than 9223372036854775807');
  });

  it('reports the exact number alongside other errors', async () => {
    const schema = '{"properties":{"id":{"maximum":9},"name":{"type":"string"}}}';
    await expect(validate(schema, '{"id":18446744073709551616,"name":1.0}')).resolves.toBe(
      '/id must be at most 9, is 18446744073709551616; /name must be string, is integer',
    );
  });
});
