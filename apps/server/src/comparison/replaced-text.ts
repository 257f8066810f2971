import { Slices } from '../common/slices';

/** Matches the strings and numbers in canonical JSON. Everything else is punctuation, true, false or null. */
const tokens = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
const number = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?$/;
/** The text that precedes the name in `{"$secret":"name"}`. */
const reference = '{"$secret":';

export interface Replacement {
  readonly find: string;
  readonly replace: string;
}

/**
 * Replaces a substring in all string values of a canonical JSON text. A number is replaced only if it matches exactly
 * and the replacement is also a number. Field names and secret references are not changed. Returns undefined if nothing
 * changes, and null if the result would be longer than `maxLength`.
 */
export async function replacedText(
  content: string,
  { find, replace }: Replacement,
  mostCharacters: number,
): Promise<string | null | undefined> {
  const isNumber = number.test(find) && number.test(replace);
  const written = JSON.stringify(find).slice(1, -1);
  const slices = new Slices();
  let [replaced, from, characters] = ['', 0, content.length];
  for (const { 0: token, index: at } of content.matchAll(tokens)) {
    if (slices.isOver) await slices.next();
    const end = at + token.length;
    const isString = token.startsWith('"');
    if (isString ? !token.includes(written) : !isNumber || token !== find) continue;
    const isReference = isString && content[end] === '}' && content.endsWith(reference, at);
    if (content[end] === ':' || isReference) continue;
    const parts = isString ? (JSON.parse(token) as string).split(find) : ['', ''];
    // Check the length before building the result, which can be a thousand times longer than the input.
    characters += (parts.length - 1) * (replace.length - find.length);
    if (characters > mostCharacters) return null;
    replaced += content.slice(from, at) + (isString ? JSON.stringify(parts.join(replace)) : replace);
    from = end;
  }
  replaced += content.slice(from);
  return replaced === content ? undefined : replaced;
}
