import { describePattern } from './describe-pattern';
import { describeConstraints } from './describe-constraints';

describe('describeConstraints', () => {
  it.each([
    [{ type: 'integer' }, 'an integer'],
    [{ type: ['integer', 'null'], minimum: 1 }, 'an integer, 1 or more'],
    [{ type: 'integer', minimum: 1, maximum: 65535, default: 8080 }, 'an integer from 1 to 65535 · default: 8080'],
    [{ type: 'number' }, ''],
    [{ type: 'number', exclusiveMinimum: 0, maximum: 1 }, 'a number above 0 and 1 or less'],
    [{ type: 'number', minimum: 0, exclusiveMinimum: true }, 'a number above 0'],
    [{ type: 'number', multipleOf: 0.5 }, 'a multiple of 0.5'],
    [{ type: 'string', minLength: 1 }, 'not empty'],
    [{ type: 'string', minLength: 2, maxLength: 2 }, '2 characters'],
    [{ type: 'string', minLength: 2, maxLength: 9 }, '2 to 9 characters'],
    [{ type: 'string', format: 'uri' }, 'a URL'],
    [{ type: 'string', format: 'made-up' }, 'format made-up'],
    [{ type: 'string', pattern: '^[A-Z]{2}$' }, 'two uppercase letters'],
    [{ type: 'array', minItems: 1, maxItems: 1, uniqueItems: true }, '1 item · no duplicates'],
    [{ type: 'array', maxItems: 9 }, 'at most 9 items'],
  ])('%j: %s', (schema, expected) => {
    expect(describeConstraints(schema)).toBe(expected);
  });

  it("prefers the schema's own description and examples", () => {
    const pattern = '^(?=a)b|c$';
    expect(describeConstraints({ pattern })).toBe(`matches ${pattern}`);
    expect(describeConstraints({ pattern, description: 'The name of a queue' })).toBe('');
    expect(describeConstraints({ pattern, examples: ['orders', 'mails'] })).toBe('e.g. orders or mails');
    expect(describeConstraints({ format: 'uri', examples: ['https://example.com'] })).toBe('e.g. https://example.com');
  });
});

describe('describePattern', () => {
  it.each([
    ['^[A-Z]{2}$', 'two uppercase letters'],
    ['^[a-z0-9-]+$', 'lowercase letters, digits or dashes'],
    ['^\\d{5}$', 'five digits'],
    ['^\\d{3,5}$', 'three to five digits'],
    ['^[a-zA-Z]{3,}$', 'at least three letters'],
    ['^[A-Z]{3}-\\d{4}$', 'three uppercase letters, then a dash, then four digits'],
    ['^[a-z][\\w.]*$', 'a lowercase letter, then optionally letters, digits, underscores or dots'],
    ['^[a-z]*$', 'lowercase letters, or empty'],
  ])('%s: %s', (pattern, expected) => {
    expect(describePattern(pattern)).toBe(expected);
  });

  it.each(['[A-Z]{2}', '^[A-Z]{2}', '^[^a]$', '^(a|b)$', '^.$', '^ab$', '^[a-f]$', '^[A-Z]{2}|x$', '^$'])(
    'returns undefined for %s',
    (pattern) => {
      expect(describePattern(pattern)).toBeUndefined();
    },
  );
});
