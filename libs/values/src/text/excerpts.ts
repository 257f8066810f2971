/** The start of the grapheme cluster (what a reader sees as one character) that contains this position. */
function characterStart(text: string, position: number): number {
  if (position <= 0 || position >= text.length) return Math.max(0, Math.min(position, text.length));
  return new Intl.Segmenter().segment(text).containing(position)?.index ?? position;
}

/** Truncates display text to at most `maxLength` code units, including the ellipsis, and never inside an emoji. */
export const truncate = (text: string, maxLength: number): string =>
  text.length <= maxLength ? text : `${text.slice(0, characterStart(text, maxLength - 1))}…`;

/** Unchanged characters shown on each side of a difference. */
const contextLength = 30;

/**
 * Shortens two values that are shown side by side, so that different values never look the same. The common prefix and
 * suffix are trimmed first. If the rest is still too long, it keeps the first and the last difference or, with
 * `keepDifference`, everything between them.
 */
export function shortenPair(
  left: string,
  right: string,
  maxLength: number,
  { keepDifference = false }: { readonly keepDifference?: boolean } = {},
): readonly [left: string, right: string] {
  if (left.length <= maxLength && right.length <= maxLength) return [left, right];
  if (left === right) return [truncate(left, maxLength), truncate(right, maxLength)];
  const minLength = Math.min(left.length, right.length);
  let [prefix, suffix] = [0, 0];
  while (prefix < minLength && left[prefix] === right[prefix]) prefix += 1;
  while (prefix + suffix < minLength && left.at(-1 - suffix) === right.at(-1 - suffix)) suffix += 1;
  const start = prefix > 2 * contextLength ? characterStart(left, prefix - contextLength) : 0;
  const excerpt = (text: string): string => {
    const end = suffix > 2 * contextLength ? characterStart(text, text.length - suffix + contextLength) : text.length;
    // Each half is long enough for the context and the difference next to it.
    const half = Math.max(Math.ceil(maxLength / 2), 3 * contextLength);
    const isWhole = keepDifference || end - start <= 2 * half;
    const middle = isWhole
      ? text.slice(start, end)
      : `${text.slice(start, characterStart(text, start + half))}…${text.slice(characterStart(text, end - half), end)}`;
    return `${start > 0 ? '…' : ''}${middle}${end < text.length ? '…' : ''}`;
  };
  const [leftExcerpt, rightExcerpt] = [excerpt(left), excerpt(right)];
  // An ellipsis in a value, or a character that is longer than the context, can still hide the difference.
  return leftExcerpt === rightExcerpt ? [left, right] : [leftExcerpt, rightExcerpt];
}
