import { TimeSlicer } from '../common/time-slicer';

/** Matches the strings and numbers in canonical JSON. Everything else is punctuation, true, false or null. */
const tokenPattern = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
const numberPattern = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?$/;
/** The text that precedes the name in `{"$secret":"name"}`. */
const secretRefPrefix = '{"$secret":';

export interface Replacement {
  readonly find: string;
  readonly replace: string;
}

/**
 * Replaces a substring in all string values of a canonical JSON text. A number is replaced only if it matches exactly
 * and the replacement is also a number. Field names and secret references are not changed. Returns undefined if nothing
 * changes, and null if the result would be longer than `maxLength`.
 */
export async function replaceInJson(
  content: string,
  { find, replace }: Replacement,
  maxLength: number,
): Promise<string | null | undefined> {
  const canReplaceNumbers = numberPattern.test(find) && numberPattern.test(replace);
  const escapedFind = JSON.stringify(find).slice(1, -1);
  const slicer = new TimeSlicer();
  let [result, copiedUpTo, resultLength] = ['', 0, content.length];
  for (const { 0: token, index: start } of content.matchAll(tokenPattern)) {
    if (slicer.isOver) await slicer.next();
    const end = start + token.length;
    const isString = token.startsWith('"');
    if (isString ? !token.includes(escapedFind) : !canReplaceNumbers || token !== find) continue;
    const isReference = isString && content[end] === '}' && content.endsWith(secretRefPrefix, start);
    if (content[end] === ':' || isReference) continue;
    const parts = isString ? (JSON.parse(token) as string).split(find) : ['', ''];
    // Check the length before building the result, which can be a thousand times longer than the input.
    resultLength += (parts.length - 1) * (replace.length - find.length);
    if (resultLength > maxLength) return null;
    result += content.slice(copiedUpTo, start) + (isString ? JSON.stringify(parts.join(replace)) : replace);
    copiedUpTo = end;
  }
  result += content.slice(copiedUpTo);
  return result === content ? undefined : result;
}
