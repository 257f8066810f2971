import { isAlias, isCollection, isMap, isScalar, type Node, type Pair, type YAMLMap, type YAMLSeq } from 'yaml';

/** A mapping field or sequence item, with its offsets in the text. */
export interface Entry {
  /** The field name. Undefined for sequence items and for the merge key `<<`. */
  readonly name: string | undefined;
  /** The offset of the name or dash. */
  readonly start: number;
  /** The offset after the colon or dash, or the start of an item in a flow sequence. */
  readonly valueFrom: number;
  /** Whether the colon is missing, as in `{a}`. */
  readonly lacksColon: boolean;
  /** The offset after the value, excluding any comment. */
  readonly end: number;
  readonly node: Node | null;
}

type Token = { readonly type: string; readonly offset: number; readonly source?: string };
interface ItemToken {
  readonly start?: readonly Token[];
  readonly sep?: readonly Token[];
}

const triviaTokens: ReadonlySet<string> = new Set(['space', 'newline', 'comment', 'comma']);

/**
 * Returns the entries of a collection. The text must have been parsed with `keepSourceTokens`. Throws
 * `UnsupportedSyntaxError` for rare forms such as complex keys.
 */
export function entriesOf(collection: YAMLMap | YAMLSeq): readonly Entry[] {
  const { items: tokens = [] } = (collection.srcToken ?? {}) as { readonly items?: readonly ItemToken[] };
  if (isMap(collection)) return collection.items.map((pair) => toMapEntry(pair as Pair<Node, Node | null>));
  return (collection.items as Node[]).map((node, index) => {
    const dash = tokens[index]?.start?.find(({ type }) => type === 'seq-item-ind');
    const from = dash?.offset ?? startOf(node, tokens[index]?.start);
    const valueFrom = dash ? dash.offset + 1 : from;
    return { name: undefined, start: from, valueFrom, lacksColon: false, end: endOf(node, valueFrom), node };
  });
}

/** Thrown when an entry's offsets cannot be determined. */
export class UnsupportedSyntaxError extends Error {}

function toMapEntry({ key, value, srcToken }: Pair<Node, Node | null>): Entry {
  const { start: leadingTokens, sep = [] } = (srcToken ?? {}) as ItemToken;
  if (!isScalar(key) && !isAlias(key)) throw new UnsupportedSyntaxError();
  const colon = sep.find(({ type }) => type === 'map-value-ind');
  const valueFrom = colon ? colon.offset + 1 : (key.range?.[1] ?? 0);
  const propertiesEnd = endOfProperties(sep, valueFrom);
  const isMerge = isScalar(key) && key.type === 'PLAIN' && key.source === '<<';
  return {
    name: isMerge || !isScalar(key) ? undefined : String(key.value),
    start: startOf(key, leadingTokens),
    valueFrom,
    lacksColon: colon === undefined,
    end: Math.max(propertiesEnd, endOf(value, valueFrom)),
    node: value,
  };
}

/** Returns the offset of a node including its anchor or tag, which precede the node's own range. */
const startOf = (node: Node, leadingTokens: readonly Token[] = []): number =>
  leadingTokens.find(({ type }) => !triviaTokens.has(type))?.offset ?? node.range?.[0] ?? 0;

/** Returns the offset after the node's anchor and tag, which YAML calls its properties. */
function endOfProperties(tokens: readonly Token[], from: number): number {
  const last = tokens.findLast(({ type }) => type === 'anchor' || type === 'tag');
  return last ? last.offset + (last.source?.length ?? 0) : from;
}

function endOf(node: Node | null, from: number): number {
  if (!node?.range) return from;
  if (isCollection(node) && !node.flow) return entriesOf(node as YAMLMap | YAMLSeq).at(-1)?.end ?? from;
  const [start, end] = node.range;
  // The parser places an empty value on the next line.
  return start === end ? from : end;
}
