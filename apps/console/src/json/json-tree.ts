import type { Node, ParseError } from 'jsonc-parser';
import { createScanner, format, getNodeValue, parseTree, printParseErrorCode } from 'jsonc-parser';
import { unescapeToken } from '@config-guardian/values';

/** Names of members and positions in arrays, from the root. */
export type Path = readonly (string | number)[];

/** A value with its position in a text. The text is exact, while the JavaScript value may have lost digits. */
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
  InvalidSymbol: 'This is no JSON value: text needs double quotes',
  InvalidNumberFormat: 'This is no number',
  PropertyNameExpected: 'The name of a member is missing here',
  ValueExpected: 'A value is missing here',
  ColonExpected: 'A colon is missing here',
  CommaExpected: 'A comma is missing here',
  CloseBraceExpected: 'A closing } is missing here',
  CloseBracketExpected: 'A closing ] is missing here',
  EndOfFileExpected: 'The value has ended before this',
  InvalidCommentToken: 'Comments are not JSON: remove them',
  UnexpectedEndOfComment: 'Comments are not JSON: remove them',
  UnexpectedEndOfString: 'The closing quotation mark is missing',
  UnexpectedEndOfNumber: 'The number is not complete',
  InvalidUnicode: 'After \\u come four digits from 0 to f',
  InvalidEscapeCharacter: 'A backslash needs one of " \\ / b f n r t u behind it',
  InvalidCharacter: 'This character has to be written as an escape, such as \\n',
};

let last: { readonly source: string; readonly parsed: Parsed } | undefined;

/** Keeps the last result, because the page, the form and each of its edits ask about the same text. */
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
    message: wording[printParseErrorCode(error)] ?? 'This is not JSON',
  }));
  return {
    root: undefined,
    mistakes: mistakes.length > 0 ? mistakes : [{ from: 0, to: source.length, message: 'There is no value yet' }],
  };
}

export const textOf = ({ node, source }: Placed): string => source.slice(node.offset, node.offset + node.length);

/** The JavaScript value: good enough to choose a field, but not to write it back. */
export const valueOf = ({ node }: Placed): unknown => getNodeValue(node) as unknown;

export type Kind = 'object' | 'array' | 'string' | 'number' | 'boolean' | 'null';
export const kindOf = ({ node }: Placed): Kind => node.type as Kind;

export interface Member extends Placed {
  readonly name: string;
}

const known = new WeakMap<Node, ReadonlyMap<string, Member>>();

/** The members by name. The last of two equal names counts. */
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

/** The value at a JSON pointer, or its nearest existing parent. */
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

/** Formats JSON with indentation. Numbers and strings stay as they are written. */
export function pretty(text: string): string {
  const options = { insertSpaces: true, tabSize: 2, eol: '\n' };
  let [out, copied] = ['', 0];
  for (const { offset, length, content } of format(text, undefined, options).sort((a, b) => a.offset - b.offset)) {
    out += text.slice(copied, offset) + content;
    copied = offset + length;
  }
  return out + text.slice(copied);
}

/** Removes white space between values, to compare texts. */
export function compact(text: string): string {
  const scanner = createScanner(text, true);
  let out = '';
  // Only the end of the text has a token without length.
  for (scanner.scan(); scanner.getTokenLength() > 0; scanner.scan())
    out += text.substr(scanner.getTokenOffset(), scanner.getTokenLength());
  return out;
}
