import { endOfString } from './raw-numbers';

const indentUnit = '  ';
const chunkLength = 64 * 1024;

/** Formats a canonical text like `JSON.stringify(value, null, 2)`, but keeps all numbers as written. */
export const indentJson = (text: string, margin = ''): string => [...indentedChunks(text, margin)].join('');

/** Yields the same text in chunks, for callers that must not block on a long document. */
export function* indentedChunks(text: string, margin = ''): Generator<string, void> {
  let [result, from, indent] = ['', 0, `\n${margin}`];
  for (let index = 0; index < text.length; index++) {
    const char = text.charAt(index);
    if (char === '"') index = endOfString(text, index);
    else if (char === ':') {
      result += `${text.slice(from, index)}: `;
      from = index + 1;
    } else if (char === ',') {
      result += `${text.slice(from, index)},${indent}`;
      from = index + 1;
    } else if (char === '{' || char === '[') {
      const next = text.charAt(index + 1);
      // Empty objects and arrays stay on one line.
      if (next === '}' || next === ']') index += 1;
      else {
        indent += indentUnit;
        result += text.slice(from, index + 1) + indent;
        from = index + 1;
      }
    } else if (char === '}' || char === ']') {
      indent = indent.slice(0, -indentUnit.length);
      result += text.slice(from, index) + indent;
      from = index;
    }
    if (result.length < chunkLength) continue;
    yield result;
    result = '';
  }
  yield result + text.slice(from);
}
