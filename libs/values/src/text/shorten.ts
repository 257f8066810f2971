/** The maximum length of a string quoted in a message. */
export const longestPart = 256;

/** Truncates a string for a message. A field name can be as long as the whole document. */
export function shorten(text: string, longest = longestPart): string {
  if (text.length <= longest) return text;
  const lastUnit = text.charCodeAt(longest - 2);
  const splitsCharacter = lastUnit >= 0xd800 && lastUnit < 0xdc00;
  return `${text.slice(0, splitsCharacter ? longest - 2 : longest - 1)}…`;
}

/** Like `slice`, but drops half of a surrogate pair at either end, which is not valid Unicode. */
export const sliceWhole = (text: string, start: number, end: number): string =>
  text.slice(start, end).replace(/^\p{Cs}|\p{Cs}$/gu, '');
