// The TOML parser passes all characters of a string as the arguments of one call, which overflows the stack at about
// 100,000. This module hides long strings from it behind placeholders, and decodes them in chunks.
import { type AST, ParseError, parseTOML, traverseNodes } from 'toml-eslint-parser';

const maxLiteralLength = 10_000;

/** Matches a comment or a string. An unclosed string matches too, which keeps the time linear. */
export const commentOrString =
  /#[^\r\n]*|"{3}(?:[^"\\]+|\\[^]|"(?!""))*"{0,5}|'{3}(?:[^']+|'(?!''))*'{0,5}|"(?:[^"\\\n]+|\\.)*"?|'[^'\n]*'?/g;

/** Up to 1,000 characters, without splitting an escape or the whitespace that a backslash removes. */
const escapedChunk = /(?:\\(?:[ \t\n]+|x..|u.{4}|U.{8}|.)|.){1,1000}/gsu;
const literalChunk = /.{1,1000}/gsu;

/** No other string contains a lone surrogate: TOML has no escape for one, and no decoded file has one. */
const placeholderMarker = '\udfff';

interface HiddenString {
  readonly value: string;
  readonly style: AST.TOMLStringValue['style'];
  /** The offset after the closing quotes. */
  readonly end: number;
}

/** Like `parseTOML`, but for strings of any length. Throws `ParseError`. */
export function parseWithLongStrings(text: string): AST.TOMLProgram {
  // Equal strings share a placeholder, so that the parser still recognizes equal keys.
  const placeholders = new Map<string, string>();
  const hiddenByEnd = new Map<number, HiddenString>();
  const shortened = text.replace(commentOrString, (literal: string, start: number) => {
    const value = literal.length > maxLiteralLength ? decodeString(literal) : undefined;
    if (value === undefined) return literal;
    const placeholder = placeholders.get(value) ?? placeholderMarker + placeholders.size;
    placeholders.set(value, placeholder);
    const replacement = replacementFor(literal, placeholder);
    const style = literal.startsWith("'") ? 'literal' : 'basic';
    hiddenByEnd.set(start + replacement.length, { value, style, end: start + literal.length });
    return replacement.padEnd(literal.length);
  });
  const program = parse(shortened);
  if (hiddenByEnd.size === 0) return program;
  const values = new Map<string | number, string>([...placeholders].map(([value, name]) => [name, value]));
  traverseNodes(program, {
    enterNode(node) {
      if (node.type === 'TOMLTable') node.resolvedKey = node.resolvedKey.map((name) => values.get(name) ?? name);
      const hidden = hiddenByEnd.get(node.range[1]);
      if (!hidden) return;
      node.range[1] = hidden.end;
      if (node.type === 'TOMLQuoted' || node.type === 'TOMLValue')
        Object.assign(node, { value: hidden.value, style: hidden.style });
    },
    leaveNode: () => undefined,
  });
  return program;
}

const parse = (text: string): AST.TOMLProgram => parseTOML(text, { tomlVersion: '1.1' });

const delimiterOf = (literal: string): string => /^(?:"""|'''|"|')/.exec(literal)?.[0] ?? '';

/** Keeps the number of lines. A backslash removes the line breaks after it from the value. */
function replacementFor(literal: string, placeholder: string): string {
  const lineBreaks = literal.replace(/[^\n]+/g, '');
  if (lineBreaks === '') return delimiterOf(literal) + placeholder + delimiterOf(literal);
  // The replacement must not be longer than the literal, even if that consists only of line breaks.
  return `${`"""${placeholder}\\${lineBreaks}`.slice(0, literal.length - 3)}"""`;
}

/** Returns undefined for a comment or an invalid string. The parser reports the latter before its stack overflows. */
function decodeString(literal: string): string | undefined {
  const delimiter = delimiterOf(literal);
  if (delimiter === '' || !literal.endsWith(delimiter)) return undefined;
  // TOML ignores a line break directly after the opening quotes.
  const content = literal.slice(delimiter.length, -delimiter.length).replace(/^\n/, '');
  const chunks = content.match(delimiter.startsWith('"') ? escapedChunk : literalChunk) ?? [];
  try {
    return chunks.map((chunk) => decodeChunk(chunk, delimiter)).join('');
  } catch (error) {
    if (error instanceof ParseError) return undefined;
    throw error;
  }
}

/** The underscores keep a line break or quote at the edge of a chunk from getting a special meaning. */
function decodeChunk(chunk: string, delimiter: string): string {
  const pair = parse(`chunk = ${delimiter}_${chunk}_${delimiter}`).body[0].body[0] as AST.TOMLKeyValue;
  return (pair.value as AST.TOMLStringValue).value.slice(1, -1);
}
