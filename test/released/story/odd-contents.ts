const longestKey = `k${'ey.of-255_characters'.repeat(13)}`.slice(0, 255);

const nested = (depth: number): unknown =>
  depth === 0 ? 'the bottom' : depth % 2 ? [nested(depth - 1)] : { a: nested(depth - 1) };

/** Edge-case contents that code might mishandle. */
export const oddContents: Readonly<Record<string, unknown>> = {
  'a.string': 'text',
  'an.empty-string': '',
  null: null,
  false: false,
  zero: 0,
  'empty.object': {},
  'empty.array': [],
  'empty.members': { '': '', ' ': [], a: {}, b: [[], {}, null] },
  scripts: {
    Ελληνικά: 'Καλημέρα',
    日本語: '設定',
    العربية: 'إعدادات',
    עברית: 'הגדרות',
    हिन्दी: 'विन्यास',
    ไทย: 'การตั้งค่า',
    'é as one and as two': ['\u00e9', 'e\u0301'],
    'ß ẞ ı İ ſ': 'Straße',
  },
  emoji: { '👩‍👩‍👧‍👦': '🏳️‍🌈', '🇺🇦': ['👍🏽', '𝒳', '🧑🏿‍🚀'] },
  separators: { '\u2028': '\u2029', '\u0085': '\u00a0', '\ufeff': '\ufeff', '\u200b\u200d': '\u202e' },
  controls: '\u0000\u0001\b\t\n\v\f\r\u001b\u007f\u009f',
  escapes: { '"': '\\', '/': '</script>', "'; --": '%s %00 ${x} {{y}}', '\\u0000': '\\x00' },
  numbers: [0.1, 1e21, 1e-7, 5e-324, 1.7976931348623157e308, -1e100, 9007199254740991, -9007199254740991, 1.5e300],
  'numbers.beyond-32-bits': { a: 2147483648, b: 4294967296, c: -2147483649, d: 123456789012345.67 },
  'texts.that-look-like-others': [
    ...['012', '0x1f', '0o17', '1_000', '1e-9', '72044e0', '0bee412', '12:30:45', '2026-01-31', '.inf', '+1', '-'],
    ...['yes', 'No', 'on', 'TRUE', 'null', '~', '<<', '=', '---', '...', '# no', 'a: b', '- a', '*a', '&a', '!a', '%a'],
  ],
  'texts.with-margins': [' a\n', 'x\n\n', '\n', ' x\ny', 'a\r\nb', '\ta', 'a ', '\u00a0a', 'C:\\temp', "it's `$HOME`"],
  'names.of-javascript': { constructor: 1, toString: 2, hasOwnProperty: 3, prototype: { length: -1 }, then: null },
  'members.in-order': { b: 1, a: 2, 10: 3, 9: 4, Z: 5, _: 6, 'a.b': 7, 'a/b': 8, 'a~b': 9 },
  'deep.nesting': nested(90),
  [longestKey]: { [`m${'ember'.repeat(60)}`]: true },
  '0': 'a key of one digit',
  'A.key': 'not the same as a.key',
  'a.key': 'not the same as A.key',
  constructor: 'a key that every object has',
};

/** Slightly below the default content limit of 1 MiB. */
export const large = (word: string) => ({
  rows: Array.from({ length: 20_000 }, (_, n) => `${word} ${n} of the large one, ${'x'.repeat(20)}`),
});
