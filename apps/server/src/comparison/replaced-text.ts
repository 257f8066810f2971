import { Slices } from '../common/slices';

/** Strings and numbers of a canonical text. Everything else in it is punctuation, or true, false and null. */
const tokens = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
const number = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?$/;
/** What stands before the name in `{"$secret":"name"}`. */
const reference = '{"$secret":';

export interface Replacement {
  readonly find: string;
  readonly replace: string;
}

/**
 * Replaces a text wherever it occurs in the texts of a canonical JSON text, and a number that is written exactly so, if the
 * new one is a number too. Names of members stay, and so do references to secrets. Undefined if nothing changes, null if
 * the result would be longer than `mostCharacters`.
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
    // Counted before the result is built: it can be a thousand times as long as the content.
    characters += (parts.length - 1) * (replace.length - find.length);
    if (characters > mostCharacters) return null;
    replaced += content.slice(from, at) + (isString ? JSON.stringify(parts.join(replace)) : replace);
    from = end;
  }
  replaced += content.slice(from);
  return replaced === content ? undefined : replaced;
}
