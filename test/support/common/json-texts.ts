import * as fc from 'fast-check';

/** A JSON text as a client may send it, and as every response must return it. */
export interface JsonSample {
  readonly sent: string;
  readonly canonical: string;
}

const space = fc.constantFrom('', ' ', '\n  ', '\t', '\r\n');
const digits = fc.stringMatching(/^[0-9]{1,22}$/);
const number = fc
  .tuple(
    fc.constantFrom('', '-'),
    fc.stringMatching(/^(0|[1-9][0-9]{0,25})$/),
    fc.option(digits, { nil: undefined }),
    fc.option(fc.tuple(fc.constantFrom('e', 'E', 'e+', 'E-'), digits), { nil: undefined }),
  )
  .map(([sign, whole, fraction, exponent = []]): JsonSample => {
    const text = sign + whole + (fraction === undefined ? '' : `.${fraction}`) + exponent.join('');
    return { sent: text, canonical: text };
  });
/** The ways in which JSON can write a character in a string. */
const unescaped = (char: string): string => JSON.stringify(char).slice(1, -1);
const inHexadecimal = (char: string): string =>
  Array.from({ length: char.length }, (_, index) => `\\u${char.charCodeAt(index).toString(16).padStart(4, '0')}`).join(
    '',
  );
const spellings = [
  unescaped,
  inHexadecimal,
  (char: string): string => inHexadecimal(char).replace(/[a-f]/g, (digit) => digit.toUpperCase()),
  (char: string): string => (char === '/' ? '\\/' : unescaped(char)),
];
const character = fc.oneof(
  { weight: 3, arbitrary: fc.string({ unit: 'grapheme', minLength: 1, maxLength: 1 }) },
  { weight: 1, arbitrary: fc.constantFrom('/', '\\', '"', '\n', '😀') },
);
const string = fc
  .array(fc.tuple(character, fc.constantFrom(...spellings)), { maxLength: 12 })
  .map((characters): JsonSample => ({
    sent: `"${characters.map(([char, spell]) => spell(char)).join('')}"`,
    canonical: JSON.stringify(characters.map(([char]) => char).join('')),
  }));
const literal = fc.constantFrom('true', 'false', 'null').map((text): JsonSample => ({ sent: text, canonical: text }));

const join = (
  open: string,
  close: string,
  parts: readonly (JsonSample & { readonly blank: string })[],
): JsonSample => ({
  sent: open + parts.map(({ sent, blank }) => blank + sent + blank).join(',') + close,
  canonical: open + parts.map(({ canonical }) => canonical).join(',') + close,
});
const prototypeKey = fc
  .constantFrom('"__proto__"', '"constructor"')
  .map((text): JsonSample => ({ sent: text, canonical: text }));
const name = fc
  .oneof({ weight: 9, arbitrary: string }, { weight: 1, arbitrary: prototypeKey })
  // Excludes integer-like names, because JavaScript orders them first regardless of the text.
  .filter(({ canonical }) => !/^"\d+"$/.test(canonical));
const { value } = fc.letrec<{ value: JsonSample }>((tie) => {
  const item = fc.record({ written: tie('value'), blank: space }).map(({ written, blank }) => ({ ...written, blank }));
  const list = fc.array(item, { maxLength: 5 }).map((items) => join('[', ']', items));
  const field = fc.tuple(name, item).map(([fieldName, { sent, canonical, blank }]) => ({
    sent: `${fieldName.sent}${blank}:${blank}${sent}`,
    canonical: `${fieldName.canonical}:${canonical}`,
    blank,
    name: fieldName.canonical,
  }));
  const fields = fc.uniqueArray(field, { selector: (each) => each.name, maxLength: 5 });
  const object = fields.map((all) => join('{', '}', all));
  return { value: fc.oneof({ maxDepth: 4 }, number, string, literal, list, object) };
});

/** Any valid JSON text that all parsers read the same way. */
export const jsonTexts: fc.Arbitrary<JsonSample> = value;

/** Returns a JSON array of `count` random values, followed by a list of the numbers that JavaScript distorts most. */
export async function manyJsonTexts(count: number): Promise<JsonSample> {
  const lossyNumbers = '[1.0,-0,1E400,9007199254740993,0.1000000000000000055511151231257827]';
  const items = [...(await fc.sample(value, { numRuns: count })), { sent: lossyNumbers, canonical: lossyNumbers }];
  return join(
    '[',
    ']',
    items.map((item) => ({ ...item, blank: ' ' })),
  );
}
