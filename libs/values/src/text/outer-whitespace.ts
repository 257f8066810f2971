/** Includes the zero-width characters that come with text copied from web pages. */
const whitespace = /[\s\u200b\u2060]/;
const whitespaceNames: Readonly<Record<string, string>> = {
  ' ': 'a space',
  '\t': 'a tab',
  '\n': 'a line break',
  '\r': 'a line break',
};

function nameOf(character: string | undefined): string | undefined {
  if (character === undefined || !whitespace.test(character)) return undefined;
  const code = character.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0');
  return whitespaceNames[character] ?? `the invisible character U+${code}`;
}

/** Like `trim`, but also removes zero-width characters. */
export function trimOuterWhitespace(text: string): string {
  let start = 0;
  let end = text.length;
  while (start < end && whitespace.test(text.charAt(start))) start += 1;
  while (end > start && whitespace.test(text.charAt(end - 1))) end -= 1;
  return text.slice(start, end);
}

export const hasOuterWhitespace = (text: string): boolean => trimOuterWhitespace(text) !== text;

/**
 * A warning about whitespace around a secret, which cannot be seen once it is stored. The final line break of a
 * multi-line value is normal: keys and certificates need it.
 */
export function describeOuterWhitespace(value: string): string | undefined {
  const withoutEnd = value.replace(/\r?\n$/, '');
  const textToCheck = withoutEnd.includes('\n') ? withoutEnd : value;
  const [first, last] = [nameOf(textToCheck.at(0)), nameOf(textToCheck.at(-1))];
  const parts = [...(first ? [`begins with ${first}`] : []), ...(last ? [`ends with ${last}`] : [])];
  return parts.length === 0 ? undefined : `The value ${parts.join(' and ')}, which services receive too.`;
}
