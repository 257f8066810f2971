import { pointerOf } from '@config-guardian/values';
import type { ChangeOfParts, Part } from './json-parts';
import { isAsMeant, partsOf, placeIn } from './json-parts';
import type { Path, Placed } from './json-tree';
import { kindOf, nearest, parseJson, pretty } from './json-tree';

/** Replaces a range of the text. */
export interface TextEdit {
  readonly from: number;
  readonly to: number;
  readonly insert: string;
}

/** Sets the JSON text of the value at a path. A missing field is appended. */
export function setValue(source: string, path: Path, valueText: string): readonly TextEdit[] {
  const { root } = parseJson(source);
  if (!root) return [];
  const { placed, path: found } = nearest(root, pointerOf(path));
  if (found.length < path.length) {
    const [name = '', ...inner] = path.slice(found.length);
    return add(root, placed, [...found, name], wrap(inner, valueText));
  }
  const { offset, length } = placed.node;
  const edit = smallest(source, {
    from: offset,
    to: offset + length,
    insert: reindent(valueText, `\n${lineIndent(source, offset)}`),
  });
  return checked(root, [edit], path, (parts) =>
    parts.with(placeIn(parts, path.at(-1)), { ...parts[placeIn(parts, path.at(-1))], text: valueText }),
  );
}

/** Inserts an array item at the index that ends the path. */
export function insertItem(source: string, path: Path, valueText: string): readonly TextEdit[] {
  const { root } = parseJson(source);
  const list = root && nearest(root, pointerOf(path.slice(0, -1)));
  return list?.path.length === path.length - 1 ? add(root as Placed, list.placed, path, valueText) : [];
}

/** Removes a field or an item. */
export function removeValue(source: string, path: Path): readonly TextEdit[] {
  const { root } = parseJson(source);
  if (!root || path.length === 0 || nearest(root, pointerOf(path)).path.length < path.length) return [];
  const { placed } = nearest(root, pointerOf(path.slice(0, -1)));
  const parts = partsOf(placed);
  // Remove all duplicates of a field name. Only the last one takes effect, so removing just that would expose another.
  const isGone = (part: Pick<Part, 'name'>, at: number): boolean => part.name === path.at(-1) || at === path.at(-1);
  return checked(root, removals(placed, isGone, parts), path, (all) => all.filter((part, at) => !isGone(part, at)));
}

/** Renames a field without moving it. */
export function renameMember(source: string, path: Path, name: string): readonly TextEdit[] {
  const { root } = parseJson(source);
  const members = root ? (nearest(root, pointerOf(path.slice(0, -1))).placed.node.children ?? []) : [];
  const key = members.findLast(({ children }) => children?.[0]?.value === path.at(-1))?.children?.[0];
  if (!root || !key) return [];
  const edit = smallest(source, { from: key.offset, to: key.offset + key.length, insert: JSON.stringify(name) });
  return checked(root, [edit], path, (parts) => {
    const place = placeIn(parts, path.at(-1));
    return parts.map((part, at) => (at === place ? { ...part, name } : part));
  });
}

/** Swaps two array items or two object fields. */
export function swapItems(source: string, path: Path, [first, second]: readonly [number, number]): readonly TextEdit[] {
  const { root } = parseJson(source);
  const items = root ? partsOf(nearest(root, pointerOf(path)).placed) : [];
  const [a, b] = [items[first], items[second]];
  if (!root || !a || !b) return [];
  const edits = [
    { from: a.from, to: a.to, insert: source.slice(b.from, b.to) },
    { from: b.from, to: b.to, insert: source.slice(a.from, a.to) },
  ];
  return checked(
    root,
    edits.toSorted((one, other) => one.from - other.from),
    [...path, first],
    (parts) => parts.map((part, at) => (at === first ? b : at === second ? a : part)),
  );
}

export function applyEdits(source: string, edits: readonly TextEdit[]): string {
  let [out, copied] = ['', 0];
  for (const { from, to, insert } of edits) {
    out += source.slice(copied, from) + insert;
    copied = to;
  }
  return out + source.slice(copied);
}

/** Combines several sequential edits into one undo step. */
export function inSteps(
  source: string,
  steps: readonly ((text: string) => readonly TextEdit[])[],
): readonly TextEdit[] {
  const insert = steps.reduce((text, step) => applyEdits(text, step(text)), source);
  return insert === source ? [] : [smallest(source, { from: 0, to: source.length, insert })];
}

/** Re-parses the edited text and throws unless it has exactly the intended value. */
function checked(root: Placed, edits: readonly TextEdit[], path: Path, change: ChangeOfParts): readonly TextEdit[] {
  const after = parseJson(applyEdits(root.source, edits)).root;
  if (!after || !isAsMeant(root, after, path, change))
    throw new Error(`Cannot apply this change to ${pointerOf(path)}. Edit the JSON directly instead.`);
  return edits;
}

function add(root: Placed, container: Placed, path: Path, valueText: string): readonly TextEdit[] {
  const { node } = container;
  const place = path.at(-1);
  const isList = kindOf(container) === 'array';
  if (typeof place !== (isList ? 'number' : 'string') || (!isList && kindOf(container) !== 'object')) return [];
  const parts = partsOf(container);
  const at = isList ? Math.min(Number(place), parts.length) : parts.length;
  const name = isList ? '' : `${JSON.stringify(place)}: `;
  const gap = gapIn(container, parts, path.length);
  const written = name + (gap.includes('\n') ? reindent(valueText, gap) : valueText);
  const [before, behind] = [parts[at - 1], parts[at]];
  const inner = node.offset + 1;
  const end = node.offset + node.length - 1;
  const edit = before
    ? { from: before.to, to: before.to, insert: `,${gap}${written}` }
    : behind
      ? { from: behind.from, to: behind.from, insert: `${written},${gap}` }
      : { from: inner, to: end, insert: gap + written + gap.replace(/(?:\t| {1,2})$/, '') };
  const added = { ...(!isList && { name: String(place) }), text: valueText };
  return checked(root, [edit], path, (all) => all.toSpliced(at, 0, added));
}

/** The whitespace before each child of a container, which a new child copies. */
function gapIn({ source, node }: Placed, parts: readonly Part[], depth: number): string {
  const [last, previous] = [parts.at(-1), parts.at(-2)];
  if (last) {
    const begin = previous ? source.indexOf(',', previous.to) + 1 : node.offset + 1;
    const gap = source.slice(begin, last.from);
    return previous || gap.includes('\n') ? gap : ' ';
  }
  // An empty container in a single-line text stays on that line. An empty root is a new document, so it gets line
  // breaks.
  if (depth > 1 && !source.includes('\n')) return '';
  const [indent, unit] = [lineIndent(source, node.offset), /^\t/m.test(source) ? '\t' : '  '];
  return `${source.includes('\r\n') ? '\r\n' : '\n'}${indent}${unit}`;
}

/**
 * Each part is removed with its following comma. Trailing parts are removed with the preceding comma, because JSON
 * forbids a trailing one.
 */
function removals({ node }: Placed, isGone: (part: Part, at: number) => boolean, parts: readonly Part[]): TextEdit[] {
  const lastKept = parts.findLastIndex((part, at) => !isGone(part, at));
  const [kept, end] = [parts[lastKept], parts.at(-1)];
  if (!kept || !end) return [{ from: node.offset + 1, to: node.offset + node.length - 1, insert: '' }];
  const inside = parts.slice(0, lastKept).flatMap((part, at) => {
    const next = parts[at + 1];
    return next && isGone(part, at) ? { from: part.from, to: next.from, insert: '' } : [];
  });
  return kept === end ? inside : [...inside, { from: kept.to, to: end.to, insert: '' }];
}

/** Wraps the value in objects and arrays, for a path whose parents are missing too. */
const wrap = (path: Path, valueText: string): string =>
  path.reduceRight<string>(
    (inner, part) => (typeof part === 'number' ? `[${inner}]` : `{${JSON.stringify(part)}: ${inner}}`),
    valueText,
  );

/** The indentation of the line at this offset. */
const lineIndent = (source: string, offset: number): string =>
  /^[ \t]*/.exec(source.slice(source.lastIndexOf('\n', offset - 1) + 1, offset))?.[0] ?? '';

/** Pretty-prints objects and arrays, indented to match the line they start on. */
const reindent = (valueText: string, lineStart: string): string =>
  /^[{[]/.test(valueText) ? pretty(valueText).replaceAll('\n', lineStart) : valueText;

/** Trims an edit to the characters that differ, so that one keystroke in the form changes one character of the text. */
function smallest(source: string, { from, to, insert }: TextEdit): TextEdit {
  let start = 0;
  while (from + start < to && start < insert.length && source[from + start] === insert[start]) start++;
  let end = 0;
  const most = Math.min(to - from, insert.length) - start;
  while (end < most && source[to - 1 - end] === insert[insert.length - 1 - end]) end++;
  return { from: from + start, to: to - end, insert: insert.slice(start, insert.length - end) };
}
