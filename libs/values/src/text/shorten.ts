/** The maximum length of a string quoted in a message. */
export const maxQuotedLength = 256;

/** Truncates a string for a message. A field name can be as long as the whole document. */
export function shorten(text: string, maxLength = maxQuotedLength): string {
  if (text.length <= maxLength) return text;
  const lastUnit = text.charCodeAt(maxLength - 2);
  const splitsCharacter = lastUnit >= 0xd800 && lastUnit < 0xdc00;
  return `${text.slice(0, splitsCharacter ? maxLength - 2 : maxLength - 1)}…`;
}

/** Like `slice`, but drops half of a surrogate pair at either end, which is not valid Unicode. */
export const sliceWellFormed = (text: string, start: number, end: number): string =>
  text.slice(start, end).replace(/^\p{Cs}|\p{Cs}$/gu, '');
