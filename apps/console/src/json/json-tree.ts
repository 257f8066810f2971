import {
  createScanner,
  format,
  getNodeValue,
  type Node,
  type ParseError,
  parseTree,
  printParseErrorCode,
} from 'jsonc-parser';
import { unescapeToken } from '@config-guardian/values';

/** Field names and array indexes, starting at the root. */
export type Path = readonly (string | number)[];

/**
 * A parsed value together with its source text. The text is exact, whereas the JavaScript value may have lost digits.
 */
export interface JsonNode {
  readonly node: Node;
  readonly source: string;
}

export interface JsonSyntaxError {
  readonly from: number;
  readonly to: number;
  readonly message: string;
}

export type ParsedJson =
  | { readonly root: JsonNode; readonly syntaxErrors: readonly [] }
  | { readonly root: undefined; readonly syntaxErrors: readonly JsonSyntaxError[] };

const strictOptions = { disallowComments: true, allowTrailingComma: false, allowEmptyContent: false };

const errorMessages: Readonly<Record<string, string>> = {
  InvalidSymbol: 'Invalid value: strings need double quotes',
  InvalidNumberFormat: 'Invalid number',
  PropertyNameExpected: 'Expected a field name',
  ValueExpected: 'Expected a value',
  ColonExpected: 'Expected a colon',
  CommaExpected: 'Expected a comma',
  CloseBraceExpected: 'Expected a closing }',
  CloseBracketExpected: 'Expected a closing ]',
  EndOfFileExpected: 'Unexpected text after the value',
  InvalidCommentToken: 'Comments are not allowed in JSON',
  UnexpectedEndOfComment: 'Comments are not allowed in JSON',
  UnexpectedEndOfString: 'Missing closing quotation mark',
  UnexpectedEndOfNumber: 'Incomplete number',
  InvalidUnicode: 'Expected four hex digits after \\u',
  InvalidEscapeCharacter: 'A backslash must be followed by one of " \\ / b f n r t u',
  InvalidCharacter: 'This character must be escaped, e.g. as \\n',
};

let lastParse: { readonly source: string; readonly parsed: ParsedJson } | undefined;

/** Caches the last result, because the page, the form and each edit all parse the same text. */
export function parseJson(source: string): ParsedJson {
  if (lastParse?.source !== source) lastParse = { source, parsed: parse(source) };
  return lastParse.parsed;
}

function parse(source: string): ParsedJson {
  const errors: ParseError[] = [];
  const node = parseTree(source, errors, strictOptions);
  if (node && errors.length === 0) return { root: { node, source }, syntaxErrors: [] };
  const syntaxErrors = errors.map(({ error, offset, length }) => ({
    from: Math.min(offset, source.length),
    to: Math.min(offset + Math.max(length, 1), source.length),
    message: errorMessages[printParseErrorCode(error)] ?? 'Invalid JSON',
  }));
  return {
    root: undefined,
    syntaxErrors:
      syntaxErrors.length > 0 ? syntaxErrors : [{ from: 0, to: source.length, message: 'Expected a value' }],
  };
}

export const textOf = ({ node, source }: JsonNode): string => source.slice(node.offset, node.offset + node.length);

/** The JavaScript value: good enough to choose a control, but too lossy to write back. */
export const valueOf = ({ node }: JsonNode): unknown => getNodeValue(node) as unknown;

export type Kind = 'object' | 'array' | 'string' | 'number' | 'boolean' | 'null';
export const kindOf = ({ node }: JsonNode): Kind => node.type as Kind;

export interface JsonField extends JsonNode {
  readonly name: string;
}

const fieldCache = new WeakMap<Node, ReadonlyMap<string, JsonField>>();

/** The fields by name. For duplicate names, the last one wins. */
function fieldsByName({ node, source }: JsonNode): ReadonlyMap<string, JsonField> {
  const cached = fieldCache.get(node);
  if (cached) return cached;
  const fields = new Map<string, JsonField>();
  for (const { children = [] } of node.type === 'object' ? (node.children ?? []) : []) {
    const [name, value] = children;
    if (name && value) fields.set(String(name.value), { name: String(name.value), node: value, source });
  }
  fieldCache.set(node, fields);
  return fields;
}

export const fieldsOf = (json: JsonNode): readonly JsonField[] => [...fieldsByName(json).values()];

export const itemsOf = ({ node, source }: JsonNode): readonly JsonNode[] =>
  node.type === 'array' ? (node.children ?? []).map((item) => ({ node: item, source })) : [];

export const fieldOf = (json: JsonNode, name: string): JsonNode | undefined => fieldsByName(json).get(name);

/** The value at a JSON Pointer, or its nearest existing ancestor. */
export function findNearest(root: JsonNode, pointer: string): { readonly json: JsonNode; readonly path: Path } {
  let json = root;
  const path: (string | number)[] = [];
  for (const part of pointer.split('/').slice(1)) {
    const name = unescapeToken(part);
    const next = json.node.type === 'array' ? itemsOf(json)[Number(name)] : fieldOf(json, name);
    if (!next) break;
    path.push(json.node.type === 'array' ? Number(name) : name);
    json = next;
  }
  return { json, path };
}

/** Pretty-prints JSON, leaving numbers and strings exactly as written. */
export function pretty(text: string): string {
  const options = { insertSpaces: true, tabSize: 2, eol: '\n' };
  let [out, copiedUpTo] = ['', 0];
  for (const { offset, length, content } of format(text, undefined, options).sort((a, b) => a.offset - b.offset)) {
    out += text.slice(copiedUpTo, offset) + content;
    copiedUpTo = offset + length;
  }
  return out + text.slice(copiedUpTo);
}

/** Removes insignificant whitespace, so that texts can be compared. */
export function compact(text: string): string {
  const scanner = createScanner(text, true);
  let out = '';
  // Only the end-of-file token has zero length.
  for (scanner.scan(); scanner.getTokenLength() > 0; scanner.scan())
    out += text.substr(scanner.getTokenOffset(), scanner.getTokenLength());
  return out;
}
