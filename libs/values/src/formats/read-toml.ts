import { type AST, ParseError } from 'toml-eslint-parser';
import { getOwnField, type JsonObject, type JsonValue, setOwnField } from '../json/json-value';
import { parseStored } from '../json/parse-json';
import { formatCodePoint } from '../json/syntax-hints';
import { FileFormatError } from './file-format-error';
import { maxFileContentBytes, maxFileDepth, tooDeepMessage, tooLargeMessage } from './file-limits';
import { commentOrString, parseWithLongStrings } from './long-toml-strings';

/** Reads TOML 1.0 or 1.1. Dates and times become strings as written, and numbers keep every digit. */
export function readToml(text: string): JsonObject {
  // The syntax tree takes several kilobytes for each value, so a file within its size limit could fill the memory.
  if (minJsonLength(text) > maxFileContentBytes) throw new FileFormatError(tooLargeMessage);
  return valueOfDocument(parseToml(text));
}

/** A lower bound. A field takes at least its name, two quotes and a colon, and a comma follows a value. */
function minJsonLength(text: string): number {
  let length = 0;
  for (const [, name] of text.replace(commentOrString, '_').matchAll(/(?<![\w-])([\w-]+)[ \t]*=|,/g))
    length += name === undefined ? 1 : name.length + 3;
  return length;
}

export function parseToml(text: string): AST.TOMLTopLevelTable {
  try {
    return parseWithLongStrings(text).body[0];
  } catch (error) {
    // Both overflow the parser's stack.
    if (error instanceof RangeError)
      throw new FileFormatError(`${tooDeepMessage}. Or it has a number with more than about 100,000 digits.`);
    if (!(error instanceof ParseError)) throw error;
    // The character may be invisible, such as a no-break space.
    const [char = ''] = text.slice(error.index);
    const found = error.message === 'Unexpected character' ? ` "${char}" (${formatCodePoint(char)})` : '';
    throw new FileFormatError(`Invalid TOML: ${error.message.replace(/[.]$/, '')}${found}.`, lineOfError(text, error));
  }
}

const loneCarriageReturn = /\r(?!\n)/;

/** Rejects a lone CR in a string, unless all lines end in one. Normalizing the line endings would turn it into LF. */
export function rejectCarriageReturns(text: string): void {
  if (!text.includes('\n') || !loneCarriageReturn.test(text)) return;
  for (const { 0: source, index } of text.matchAll(commentOrString))
    if (loneCarriageReturn.test(source))
      throw new FileFormatError(
        'A TOML string cannot contain a lone carriage return (CR). Remove it, or write \\r in double quotes.',
        text.slice(0, index + source.search(loneCarriageReturn)).split('\n').length,
      );
}

/** The parser notices an incomplete line only at the next token, or at the end of the file. */
function lineOfError(text: string, { index, lineNumber, message }: ParseError): number {
  const lines = text.slice(0, index).split('\n');
  const previous = lines.findLastIndex((line) => !/^\s*(?:#|$)/.test(line));
  const isIncomplete =
    index >= text.length || message.endsWith('on the same line') || /^[^#=]*=\s*(?:#|$)/.test(lines[previous] ?? '');
  return isIncomplete && previous >= 0 ? previous + 1 : lineNumber;
}

export const namesOf = ({ keys }: AST.TOMLKey): string[] =>
  keys.map((key) => (key.type === 'TOMLBare' ? key.name : key.value));

type Table = Record<string, JsonValue>;

export function valueOfDocument({ body }: AST.TOMLTopLevelTable): JsonObject {
  const root: Table = {};
  for (const node of body) {
    if (node.type === 'TOMLKeyValue') assign(root, [node], 0);
    else {
      checkDepth(node, node.resolvedKey.length);
      assign(descend(root, node.resolvedKey), node.body, node.resolvedKey.length);
    }
  }
  return root;
}

/** Returns the table at a path, and creates it if needed. A number in the path is an index in an array of tables. */
function descend(root: Table, path: readonly (string | number)[]): Table {
  let table = root;
  for (const [depth, step] of path.entries()) {
    const name = String(step);
    if (!Object.hasOwn(table, name)) setOwnField<JsonValue>(table, name, typeof path[depth + 1] === 'number' ? [] : {});
    table = getOwnField(table, name) as Table;
  }
  return table;
}

function assign(table: Table, pairs: readonly AST.TOMLKeyValue[], depth: number): Table {
  for (const { key, value } of pairs) {
    const names = namesOf(key);
    setOwnField(descend(table, names.slice(0, -1)), names.at(-1) ?? '', valueOfNode(value, depth + names.length));
  }
  return table;
}

function checkDepth(node: AST.TOMLNode, depth: number): void {
  if (depth > maxFileDepth) throw new FileFormatError(`${tooDeepMessage}.`, node.loc.start.line);
}

function valueOfNode(node: AST.TOMLContentNode, depth: number): JsonValue {
  checkDepth(node, depth);
  if (node.type === 'TOMLArray') return node.elements.map((element) => valueOfNode(element, depth + 1));
  if (node.type === 'TOMLInlineTable') return assign({}, node.body, depth);
  if (node.kind === 'string') return node.value;
  if (node.kind === 'boolean') return node.value;
  if (node.kind === 'integer') return parseStored(node.bigint.toString());
  if (node.kind !== 'float') return node.datetime;
  if (/inf|nan/.test(node.number))
    throw new FileFormatError(
      `${node.number} cannot be stored, because JSON has no such number. Write it in quotes, or use a finite number.`,
      node.loc.start.line,
    );
  return parseStored(node.number.replace(/^\+|_/g, ''));
}
