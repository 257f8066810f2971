import type { Node, ParseError } from 'jsonc-parser';
import { createScanner, format, getNodeValue, parseTree, printParseErrorCode } from 'jsonc-parser';
import { unescapeToken } from '@config-guardian/values';

/** Field names and array indexes, starting at the root. */
export type Path = readonly (string | number)[];

/**
 * A parsed value together with its source text. The text is exact, whereas the JavaScript value may have lost digits.
 */
export interface Placed {
  readonly node: Node;
  readonly source: string;
}

export interface SyntaxMistake {
  readonly from: number;
  readonly to: number;
  readonly message: string;
}

export type Parsed =
  | { readonly root: Placed; readonly mistakes: readonly [] }
  | { readonly root: undefined; readonly mistakes: readonly SyntaxMistake[] };

const strict = { disallowComments: true, allowTrailingComma: false, allowEmptyContent: false };

const wording: Readonly<Record<string, string>> = {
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

let last: { readonly source: string; readonly parsed: Parsed } | undefined;

/** Caches the last result, because the page, the form and each edit all parse the same text. */
export function parseJson(source: string): Parsed {
  if (last?.source !== source) last = { source, parsed: parse(source) };
  return last.parsed;
}

function parse(source: string): Parsed {
  const errors: ParseError[] = [];
  const node = parseTree(source, errors, strict);
  if (node && errors.length === 0) return { root: { node, source }, mistakes: [] };
  const mistakes = errors.map(({ error, offset, length }) => ({
    from: Math.min(offset, source.length),
    to: Math.min(offset + Math.max(length, 1), source.length),
    message: wording[printParseErrorCode(error)] ?? 'Invalid JSON',
  }));
  return {
    root: undefined,
    mistakes: mistakes.length > 0 ? mistakes : [{ from: 0, to: source.length, message: 'Expected a value' }],
  };
}

export const textOf = ({ node, source }: Placed): string => source.slice(node.offset, node.offset + node.length);

/** The JavaScript value: good enough to choose a control, but too lossy to write back. */
export const valueOf = ({ node }: Placed): unknown => getNodeValue(node) as unknown;

export type Kind = 'object' | 'array' | 'string' | 'number' | 'boolean' | 'null';
export const kindOf = ({ node }: Placed): Kind => node.type as Kind;

export interface Member extends Placed {
  readonly name: string;
}

const known = new WeakMap<Node, ReadonlyMap<string, Member>>();

/** The fields by name. For duplicate names, the last one wins. */
function namedMembers({ node, source }: Placed): ReadonlyMap<string, Member> {
  const kept = known.get(node);
  if (kept) return kept;
  const members = new Map<string, Member>();
  for (const { children = [] } of node.type === 'object' ? (node.children ?? []) : []) {
    const [name, value] = children;
    if (name && value) members.set(String(name.value), { name: String(name.value), node: value, source });
  }
  known.set(node, members);
  return members;
}

export const membersOf = (placed: Placed): readonly Member[] => [...namedMembers(placed).values()];

export const itemsOf = ({ node, source }: Placed): readonly Placed[] =>
  node.type === 'array' ? (node.children ?? []).map((item) => ({ node: item, source })) : [];

export const memberOf = (placed: Placed, name: string): Placed | undefined => namedMembers(placed).get(name);

/** The value at a JSON Pointer, or its nearest existing ancestor. */
export function nearest(root: Placed, pointer: string): { readonly placed: Placed; readonly path: Path } {
  let placed = root;
  const path: (string | number)[] = [];
  for (const part of pointer.split('/').slice(1)) {
    const name = unescapeToken(part);
    const next = placed.node.type === 'array' ? itemsOf(placed)[Number(name)] : memberOf(placed, name);
    if (!next) break;
    path.push(placed.node.type === 'array' ? Number(name) : name);
    placed = next;
  }
  return { placed, path };
}

/** Pretty-prints JSON, leaving numbers and strings exactly as written. */
export function pretty(text: string): string {
  const options = { insertSpaces: true, tabSize: 2, eol: '\n' };
  let [out, copied] = ['', 0];
  for (const { offset, length, content } of format(text, undefined, options).sort((a, b) => a.offset - b.offset)) {
    out += text.slice(copied, offset) + content;
    copied = offset + length;
  }
  return out + text.slice(copied);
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
