/** Spaces that look like a regular space. They come with text copied from web pages and chats. */
const lookalikeSpaces = '\u00a0\u1680\u2000-\u200a\u202f\u205f\u3000';
/**
 * Zero-width spaces. Other invisible characters, such as the joiners in Persian text and emoji, are meaningful and are
 * not listed.
 */
const zeroWidthSpaces = '\u200b\u2060\ufeff';

const anySpecialSpace = new RegExp(`[${lookalikeSpaces}${zeroWidthSpaces}]`);
/**
 * The positions where a regular space would be syntax rather than content: at either end, after a colon or leading
 * dash, and before a comment.
 */
const specialSpaceAsSyntax = new RegExp(
  `^-?[${lookalikeSpaces}]|[${lookalikeSpaces}]$|:[${lookalikeSpaces}]|[${lookalikeSpaces}](?=#)|[${zeroWidthSpaces}]`,
);

/**
 * Finds a special space in an unquoted value that was probably meant as a regular one. Parsers treat it as a letter, so
 * it would become part of the value. In the middle of a value, as in `10 €`, that is intended. Returns its code point,
 * e.g. `U+00A0`.
 */
export const specialSpaceInValue = (text: string): string | undefined =>
  formatCodePoint(specialSpaceAsSyntax.exec(text));

/** In a name, every special space is a mistake. */
export const specialSpaceInName = (text: string): string | undefined => formatCodePoint(anySpecialSpace.exec(text));

function formatCodePoint(match: RegExpExecArray | null): string | undefined {
  const space = match?.[0].at(-1);
  return space && `U+${space.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`;
}
