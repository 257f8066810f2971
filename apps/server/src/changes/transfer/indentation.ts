import { maxPartChars } from './file-part';

/**
 * The maximum number of spaces that indentation may add to one config. It is half of the import limit, so that every
 * export can be imported again.
 */
const maxIndentationChars = maxPartChars / 2;

/**
 * Returns whether canonical JSON must be exported on one line. Indentation grows with the depth times the number of
 * lines, so 1 MiB of deeply nested content can need 100 MB of spaces.
 */
export function isTooDeepToIndent(text: string): boolean {
  // An entry of a section starts two levels deep.
  let [depth, spaces, isInString] = [2, 0, false];
  for (let at = 0; at < text.length && spaces <= maxIndentationChars; at++) {
    const char = text[at];
    if (char === '"') isInString = !isInString;
    // YAML indents each line of a multiline string.
    else if (char === '\\') spaces += text[++at] === 'n' ? 2 * depth : 0;
    else if (isInString) continue;
    else if (char === '{' || char === '[') spaces += 2 * ++depth;
    else if (char === '}' || char === ']') spaces += 2 * --depth;
    else if (char === ',') spaces += 2 * depth;
  }
  return spaces > maxIndentationChars;
}
