import fc from 'fast-check';

/** A JSON text as a client may send it, and as every response must return it. */
export interface Written {
  readonly sent: string;
  readonly shown: string;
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
  .map(([sign, whole, fraction, exponent = []]): Written => {
    const text = sign + whole + (fraction === undefined ? '' : `.${fraction}`) + exponent.join('');
    return { sent: text, shown: text };
  });
/** The ways in which JSON can write a character in a string. */
const plainly = (char: string): string => JSON.stringify(char).slice(1, -1);
const inHexadecimal = (char: string): string =>
  Array.from({ length: char.length }, (_, at) => `\\u${char.charCodeAt(at).toString(16).padStart(4, '0')}`).join('');
const spellings = [
  plainly,
  inHexadecimal,
  (char: string): string => inHexadecimal(char).replace(/[a-f]/g, (digit) => digit.toUpperCase()),
  (char: string): string => (char === '/' ? '\\/' : plainly(char)),
];
const character = fc.oneof(
  { weight: 3, arbitrary: fc.string({ unit: 'grapheme', minLength: 1, maxLength: 1 }) },
  { weight: 1, arbitrary: fc.constantFrom('/', '\\', '"', '\n', '😀') },
);
const string = fc
  .array(fc.tuple(character, fc.constantFrom(...spellings)), { maxLength: 12 })
  .map((characters): Written => ({
    sent: `"${characters.map(([char, spell]) => spell(char)).join('')}"`,
    shown: JSON.stringify(characters.map(([char]) => char).join('')),
  }));
const literal = fc.constantFrom('true', 'false', 'null').map((text): Written => ({ sent: text, shown: text }));

const join = (open: string, close: string, parts: readonly (Written & { readonly blank: string })[]): Written => ({
  sent: open + parts.map(({ sent, blank }) => blank + sent + blank).join(',') + close,
  shown: open + parts.map(({ shown }) => shown).join(',') + close,
});
const inherited = fc.constantFrom('"__proto__"', '"constructor"').map((text): Written => ({ sent: text, shown: text }));
const name = fc
  .oneof({ weight: 9, arbitrary: string }, { weight: 1, arbitrary: inherited })
  // Excludes integer-like names, because JavaScript orders them first regardless of the text.
  .filter(({ shown }) => !/^"\d+"$/.test(shown));
const { value } = fc.letrec<{ value: Written }>((tie) => {
  const item = fc.record({ written: tie('value'), blank: space }).map(({ written, blank }) => ({ ...written, blank }));
  const list = fc.array(item, { maxLength: 5 }).map((items) => join('[', ']', items));
  const member = fc.tuple(name, item).map(([own, { sent, shown, blank }]) => ({
    sent: `${own.sent}${blank}:${blank}${sent}`,
    shown: `${own.shown}:${shown}`,
    blank,
    name: own.shown,
  }));
  const members = fc.uniqueArray(member, { selector: (each) => each.name, maxLength: 5 });
  const object = members.map((all) => join('{', '}', all));
  return { value: fc.oneof({ maxDepth: 4 }, number, string, literal, list, object) };
});

/** Any valid JSON text that all parsers read the same way. */
export const jsonTexts: fc.Arbitrary<Written> = value;

/** One content with very many values. The last one has the numbers that JavaScript distorts most. */
export function manyJsonTexts(count: number): Written {
  const hard = '[1.0,-0,1E400,9007199254740993,0.1000000000000000055511151231257827]';
  const items = [...fc.sample(value, count), { sent: hard, shown: hard }];
  return join(
    '[',
    ']',
    items.map((item) => ({ ...item, blank: ' ' })),
  );
}
