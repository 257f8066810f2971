import type { AST } from 'toml-eslint-parser';
import { lineEdits } from '../diff/line-diff';
import { isSameJsonValue } from '../json/json-equality';
import { jsonText } from '../json/json-text';
import { getOwnField, isJsonArray, isJsonObject, type JsonObject, type JsonValue } from '../json/json-value';
import { FileFormatError } from './file-format-error';
import { namesOf, readToml } from './read-toml';
import { inlineText, keyText, type TomlPath, valueText } from './write-toml';

/** A value in the file, and the value that it should become. */
export interface ValueChange<Value extends JsonValue = JsonValue> {
  readonly before: Value;
  readonly after: Value;
  readonly path: TomlPath;
}

/** Returns the new source of a value after a key. Unchanged parts keep their notation, layout and comments. */
export function editValue(text: string, node: AST.TOMLContentNode, { before, after, path }: ValueChange): string {
  if (isSameJsonValue(before, after)) return text.slice(...node.range);
  if (node.type === 'TOMLArray' && isJsonArray(before) && isJsonArray(after))
    return editArray(text, node, { before, after, path });
  if (node.type === 'TOMLInlineTable' && isJsonObject(before) && isJsonObject(after))
    return editInlineTable(text, node, { before, after, path });
  if (node.type === 'TOMLValue' && typeof after === 'string') {
    if ('datetime' in node && isDateTime(after)) return after;
    if (node.kind === 'string' && node.style === 'literal' && !/['\p{Cc}]/u.test(after)) return `'${after}'`;
  }
  const isInline = node.parent.type === 'TOMLArray' || node.parent.parent.type === 'TOMLInlineTable';
  return isInline ? inlineText(after, path) : valueText(after, path);
}

function isDateTime(text: string): boolean {
  if (!/^\d[\d:.TZ +-]*$/i.test(text)) return false;
  try {
    return readToml(`value = ${text}`)['value'] === text;
  } catch (error) {
    if (error instanceof FileFormatError) return false;
    throw error;
  }
}

/** The indexes of an item before and after a change. An added or removed item has only one of them. */
export interface ItemPair {
  readonly index?: number;
  readonly newIndex?: number;
}

/** Matches the items of two arrays, in order. A changed item is matched with the one that takes its position. */
export function pairItems(before: readonly JsonValue[], after: readonly JsonValue[]): readonly ItemPair[] {
  const pairs: ItemPair[] = [];
  let [index, newIndex] = [0, 0];
  for (const { end, newEnd, start } of lineEdits(before.map(jsonText), after.map(jsonText))) {
    while (index < start || (index < end && newIndex < newEnd)) pairs.push({ index: index++, newIndex: newIndex++ });
    while (index < end) pairs.push({ index: index++ });
    while (newIndex < newEnd) pairs.push({ newIndex: newIndex++ });
  }
  while (index < before.length) pairs.push({ index: index++, newIndex: newIndex++ });
  return pairs;
}

/** An item of an array or inline table. It has no `node` if it is added, and no `source` if it is removed. */
interface ListItem {
  readonly node?: AST.TOMLNode | undefined;
  readonly source?: string;
}

function editArray(text: string, list: AST.TOMLArray, change: ValueChange<readonly JsonValue[]>): string {
  // An added item has no `index`, and -1 finds no node for it.
  const items = pairItems(change.before, change.after).map(({ index = -1, newIndex }): ListItem => {
    const node = list.elements[index];
    if (newIndex === undefined) return { node };
    const [before, after] = [change.before[index] ?? null, change.after[newIndex] ?? null];
    const path = [...change.path, newIndex];
    return { node, source: node ? editValue(text, node, { before, after, path }) : inlineText(after, path) };
  });
  return listText(text, list, items);
}

function editInlineTable(text: string, table: AST.TOMLInlineTable, change: ValueChange<JsonObject>): string {
  // An empty table has no layout to keep, and a dotted key does not correspond to one field.
  if (table.body.length === 0 || table.body.some(({ key }) => key.keys.length > 1))
    return inlineText(change.after, change.path);
  const items = table.body.map((node): ListItem => {
    const [name = ''] = namesOf(node.key);
    const [before = null, after] = [getOwnField(change.before, name), getOwnField(change.after, name)];
    if (after === undefined) return { node };
    const value = editValue(text, node.value, { before, after, path: [...change.path, name] });
    return { node, source: text.slice(node.range[0], node.value.range[0]) + value };
  });
  for (const [name, value] of Object.entries(change.after))
    if (!Object.hasOwn(change.before, name))
      items.push({ source: `${keyText([name])} = ${inlineText(value, [...change.path, name])}` });
  return listText(text, table, items);
}

/** The source around an item. */
interface Surroundings {
  /** The lines with comments above the item, and the spaces directly before it. */
  readonly above: string;
  readonly indent: string;
  /** The source between the item and its comma. Undefined if it has no comma. */
  readonly beforeComma: string | undefined;
  /** The rest of the line with its line break, if it has nothing but a comment. */
  readonly lineEnd: string;
}

/** Matches the whitespace and comments before a comma, but not the comma itself. */
const commaPattern = /(?:\s|#[^\n]*\n)*(?=,)/y;
const lineEndPattern = /[ \t]*(?:#[^\n]*)?\n/y;

/** Splits the source of a list into the opening bracket, the surroundings of each item, and the closing bracket. */
function splitList(text: string, list: AST.TOMLNode, nodes: readonly AST.TOMLNode[]) {
  let offset = list.range[0] + 1;
  const take = (pattern: RegExp): string | undefined => {
    pattern.lastIndex = offset;
    const [source] = pattern.exec(text) ?? [];
    offset += source?.length ?? 0;
    return source;
  };
  const opening = text.charAt(list.range[0]) + (take(lineEndPattern) ?? '');
  const surroundings = new Map<AST.TOMLNode | undefined, Surroundings>();
  for (const node of nodes) {
    const lead = text.slice(offset, node.range[0]);
    const lineStart = lead.lastIndexOf('\n') + 1;
    offset = node.range[1];
    const beforeComma = take(commaPattern);
    if (beforeComma !== undefined) offset++;
    const lineEnd = take(lineEndPattern) ?? '';
    surroundings.set(node, { above: lead.slice(0, lineStart), indent: lead.slice(lineStart), beforeComma, lineEnd });
  }
  return { opening, surroundings, closing: text.slice(offset, list.range[1]) };
}

/** Rebuilds a list from its source. Each kept item keeps its line and comment, and new items follow the layout. */
function listText(text: string, list: AST.TOMLNode, items: readonly ListItem[]): string {
  const nodes = items.flatMap(({ node }) => node ?? []);
  const { opening, surroundings, closing } = splitList(text, list, nodes);
  const hasTrailingComma = surroundings.get(nodes.at(-1))?.beforeComma !== undefined;
  const firstIndent = surroundings.get(nodes[0])?.indent ?? (opening.endsWith('\n') ? '  ' : '');
  const lastIndex = items.findLastIndex(({ source }) => source !== undefined);
  const parts = [opening];
  const append = (source: string): unknown => source !== '' && parts.push(source);
  const isAtLineStart = (): boolean => parts.at(-1)?.endsWith('\n') === true;
  for (const [index, { node, source }] of items.entries()) {
    // Undefined for an added item.
    const old = surroundings.get(node);
    append(old?.above ?? '');
    if (source === undefined) {
      // The rest of the line belongs to the removed item only if nothing else is on that line.
      if (!isAtLineStart()) append(old?.lineEnd ?? '');
      continue;
    }
    const comma = index < lastIndex || hasTrailingComma ? ',' : '';
    const placement = {
      followsBracket: parts.length === 1,
      isAtLineStart: isAtLineStart(),
      wasFirst: node === nodes[0],
    };
    const lineEnd = old?.lineEnd ?? (placement.isAtLineStart ? '\n' : '');
    append(spaceBefore(old, placement, firstIndent) + source + (old?.beforeComma ?? '') + comma + lineEnd);
  }
  return parts.join('') + closing;
}

/** Where an item goes in the rebuilt list, and whether it was the first item of the old one. */
interface Placement {
  readonly followsBracket: boolean;
  readonly isAtLineStart: boolean;
  readonly wasFirst: boolean;
}

/** `old` is undefined for an added item. */
function spaceBefore(old: Surroundings | undefined, placement: Placement, firstIndent: string): string {
  const { followsBracket, isAtLineStart, wasFirst } = placement;
  if (followsBracket) return firstIndent;
  if (!old) return isAtLineStart ? firstIndent : ' ';
  // When `[1]` becomes `[0, 1]`, the item that had no space before it follows a comma.
  const needsSpace = old.indent === '' && wasFirst && !isAtLineStart;
  return needsSpace ? ' ' : old.indent;
}
