import * as fc from 'fast-check';

/**
 * The inputs on which formats and parsers disagree most: special characters, and strings that look like other types.
 */
const fragments = fc.constantFrom(
  ' ',
  '  ',
  '\n',
  '\n\n',
  '\t',
  '\r\n',
  '\r',
  ':',
  ': ',
  ' #',
  '#',
  '- ',
  '-',
  '? ',
  ',',
  '[',
  ']',
  '{',
  '}',
  '&a',
  '*a',

  '"',
  "'",
  '`',
  '\\',
  '$',
  '$x',
  '%',
  '@',
  '!',
  '|',
  '>',
  '<<',
  '=',
  '---',
  '...',
  '~',
  '/',
  '.',
  '_',
  '+',
  'e',
  'x',
  '0',
  '1',
  '7',
  '12',
  'null',
  'true',
  'no',
  'y',
  'on',
  'inf',
  '2026-01-31',
  '12:30',
  'a',
  'b',
  'ß',
  '東京',
  '😀',
  '\u00a0',
  '\u3000',
  '\u200b',
  '\u200d',
  '\u2028',
  '\u0085',
  '\ufeff',
  '\u0000',
  '\u001b',
  '\u007f',
  '\ufffe',
);
export const texts = fc.oneof(
  fc.array(fragments, { maxLength: 6 }).map((parts) => parts.join('')),
  fc.string({ unit: 'grapheme', maxLength: 20 }),
);

const digits = fc.stringMatching(/^[0-9]{1,6}$/);
/** JSON number literals within the range of a double. */
export const numbers = fc
  .tuple(
    fc.constantFrom('', '-'),
    fc.stringMatching(/^(0|[1-9][0-9]{0,8})$/),
    fc.option(digits, { nil: undefined }),
    fc.option(fc.tuple(fc.constantFrom('e', 'E', 'e+', 'E-', 'e-'), fc.stringMatching(/^[0-9]{1,2}$/)), {
      nil: undefined,
    }),
  )
  .map(
    ([sign, whole, fraction, exponent]) =>
      sign + whole + (fraction === undefined ? '' : `.${fraction}`) + (exponent ?? []).join(''),
  );

/** Excludes integer-like names, which JavaScript moves to the front of an object. */
const names = texts.filter((name) => !/^(?:\d+|__proto__)$/.test(name));
const { value } = fc.letrec<{ value: string }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 4 },
    texts.map((text) => JSON.stringify(text)),
    numbers,
    fc.constantFrom('true', 'false', 'null'),
    fc.array(tie('value'), { maxLength: 4 }).map((items) => `[${items.join(',')}]`),
    fc
      .uniqueArray(fc.tuple(names, tie('value')), { selector: ([name]) => name, maxLength: 4 })
      .map((fields) => `{${fields.map(([name, fieldValue]) => `${JSON.stringify(name)}:${fieldValue}`).join(',')}}`),
  ),
}));

/** Compact JSON texts. */
export const jsonValues: fc.Arbitrary<string> = value;
