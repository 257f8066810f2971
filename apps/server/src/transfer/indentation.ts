import { mostCharacters } from './file-part';

/** Half of what an import accepts for one config, so that every export can be imported again. */
const maxIndentation = mostCharacters / 2;

/**
 * Whether a canonical text has to be exported on one line. Indentation grows with depth times lines: a content of 1 MiB
 * can need 100 MB of it.
 */
export function isTooDeepToIndent(text: string): boolean {
  // A member of a section starts two levels deep.
  let [depth, spaces, isInString] = [2, 0, false];
  for (let at = 0; at < text.length && spaces <= maxIndentation; at++) {
    const char = text[at];
    if (char === '"') isInString = !isInString;
    // YAML indents each line of a string.
    else if (char === '\\') spaces += text[++at] === 'n' ? 2 * depth : 0;
    else if (isInString) continue;
    else if (char === '{' || char === '[') spaces += 2 * ++depth;
    else if (char === '}' || char === ']') spaces += 2 * --depth;
    else if (char === ',') spaces += 2 * depth;
  }
  return spaces > maxIndentation;
}
