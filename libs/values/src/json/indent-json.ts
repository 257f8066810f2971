import { endOfString } from './kept-numbers';

const step = '  ';
const pieceCharacters = 64 * 1024;

/** Formats a canonical text like `JSON.stringify(value, null, 2)`, but keeps all numbers as written. */
export const indentJson = (text: string, margin = ''): string => [...indentedPieces(text, margin)].join('');

/** Yields the same text in chunks, for callers that must not block on a long document. */
export function* indentedPieces(text: string, margin = ''): Generator<string, void> {
  let [result, from, indent] = ['', 0, `\n${margin}`];
  for (let at = 0; at < text.length; at++) {
    const char = text.charAt(at);
    if (char === '"') at = endOfString(text, at);
    else if (char === ':') {
      result += `${text.slice(from, at)}: `;
      from = at + 1;
    } else if (char === ',') {
      result += `${text.slice(from, at)},${indent}`;
      from = at + 1;
    } else if (char === '{' || char === '[') {
      const next = text.charAt(at + 1);
      // Empty objects and arrays stay on one line.
      if (next === '}' || next === ']') at += 1;
      else {
        indent += step;
        result += text.slice(from, at + 1) + indent;
        from = at + 1;
      }
    } else if (char === '}' || char === ']') {
      indent = indent.slice(0, -step.length);
      result += text.slice(from, at) + indent;
      from = at;
    }
    if (result.length < pieceCharacters) continue;
    yield result;
    result = '';
  }
  yield result + text.slice(from);
}
