/** Escapes from other regex dialects, and their ECMA-262 equivalents. */
const equivalents: Readonly<Record<string, string>> = {
  A: '^',
  Z: '$',
  z: '$',
  h: '[ \\t]',
  R: '(?:\\r\\n|\\n)',
  a: '\\x07',
  e: '\\x1b',
  G: 'no equivalent anchor',
  Q: 'only per-character escapes',
  E: 'only per-character escapes',
  p: '\\p{...}, but not in a pattern with other nonstandard escapes such as \\_ or \\"',
  P: '\\P{...}, but not in a pattern with other nonstandard escapes such as \\_ or \\"',
};

/**
 * Explains why a valid pattern would not do what its author intended, or returns undefined. Outside Unicode mode, `\A`
 * matches the letter A, so a pattern copied from Python or Ruby would reject valid input.
 */
export function describeUnsupportedEscape(pattern: string): string | undefined {
  try {
    new RegExp(pattern, 'u');
    return undefined;
  } catch {
    for (const [escape, letter = ''] of pattern.matchAll(/\\(?:([A-Za-z])|.)/gs)) {
      if (letter === '' || /[bBdDwWsSnrtvfcxuk]/.test(letter)) continue;
      const equivalent = equivalents[letter];
      return `${escape} would match the letter ${letter}${equivalent === undefined ? '' : `; JSON Schema has ${equivalent}`}`;
    }
    return undefined;
  }
}
