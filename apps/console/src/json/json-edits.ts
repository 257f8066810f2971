// Computes minimal edits of JSON text, so that formatting and the digits of other values stay as they are. The
// functions that take a path return no edits for invalid JSON, and throw unless the result is the intended value.
import { pointerOf } from '@config-guardian/values';
import { type ChildrenChange, childrenOf, indexOfChild, type JsonChild, matchesChange } from './json-children';
import { findNearest, type JsonNode, kindOf, parseJson, type Path, pretty } from './json-tree';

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
  const { json, path: existingPath } = findNearest(root, pointerOf(path));
  if (existingPath.length < path.length) {
    const [name = '', ...remainingPath] = path.slice(existingPath.length);
    return addChild(root, json, [...existingPath, name], wrapInParents(remainingPath, valueText));
  }
  const { offset, length } = json.node;
  const edit = minimizeEdit(source, {
    from: offset,
    to: offset + length,
    insert: reindent(valueText, `\n${lineIndent(source, offset)}`),
  });
  return verifyEdits(root, [edit], path, (children) =>
    children.with(indexOfChild(children, path.at(-1)), {
      ...children[indexOfChild(children, path.at(-1))],
      text: valueText,
    }),
  );
}

/** Inserts an array item at the index that ends the path. */
export function insertItem(source: string, path: Path, valueText: string): readonly TextEdit[] {
  const { root } = parseJson(source);
  const list = root && findNearest(root, pointerOf(path.slice(0, -1)));
  return list?.path.length === path.length - 1 ? addChild(root as JsonNode, list.json, path, valueText) : [];
}

/** Removes a field or an item. */
export function removeValue(source: string, path: Path): readonly TextEdit[] {
  const { root } = parseJson(source);
  if (!root || path.length === 0 || findNearest(root, pointerOf(path)).path.length < path.length) return [];
  const { json } = findNearest(root, pointerOf(path.slice(0, -1)));
  const children = childrenOf(json);
  // Remove all duplicates of a field name. Only the last one takes effect, so removing just that would expose another.
  const isRemoved = (child: Pick<JsonChild, 'name'>, index: number): boolean =>
    child.name === path.at(-1) || index === path.at(-1);
  return verifyEdits(root, removalEdits(json, isRemoved, children), path, (all) =>
    all.filter((child, index) => !isRemoved(child, index)),
  );
}

/** Renames a field without moving it. */
export function renameField(source: string, path: Path, name: string): readonly TextEdit[] {
  const { root } = parseJson(source);
  const fields = root ? (findNearest(root, pointerOf(path.slice(0, -1))).json.node.children ?? []) : [];
  const key = fields.findLast(({ children }) => children?.[0]?.value === path.at(-1))?.children?.[0];
  if (!root || !key) return [];
  const edit = minimizeEdit(source, { from: key.offset, to: key.offset + key.length, insert: JSON.stringify(name) });
  return verifyEdits(root, [edit], path, (children) => {
    const step = indexOfChild(children, path.at(-1));
    return children.map((child, index) => (index === step ? { ...child, name } : child));
  });
}

/** Swaps two array items or two object fields. */
export function swapItems(source: string, path: Path, [first, second]: readonly [number, number]): readonly TextEdit[] {
  const { root } = parseJson(source);
  const items = root ? childrenOf(findNearest(root, pointerOf(path)).json) : [];
  const [a, b] = [items[first], items[second]];
  if (!root || !a || !b) return [];
  const edits = [
    { from: a.from, to: a.to, insert: source.slice(b.from, b.to) },
    { from: b.from, to: b.to, insert: source.slice(a.from, a.to) },
  ];
  return verifyEdits(
    root,
    edits.toSorted((left, right) => left.from - right.from),
    [...path, first],
    (children) => children.map((child, index) => (index === first ? b : index === second ? a : child)),
  );
}

export function applyEdits(source: string, edits: readonly TextEdit[]): string {
  let [out, copiedUpTo] = ['', 0];
  for (const { from, to, insert } of edits) {
    out += source.slice(copiedUpTo, from) + insert;
    copiedUpTo = to;
  }
  return out + source.slice(copiedUpTo);
}

/** Combines several sequential edits into one undo step. */
export function combineEdits(
  source: string,
  steps: readonly ((text: string) => readonly TextEdit[])[],
): readonly TextEdit[] {
  const insert = steps.reduce((text, step) => applyEdits(text, step(text)), source);
  return insert === source ? [] : [minimizeEdit(source, { from: 0, to: source.length, insert })];
}

/** Re-parses the edited text and throws unless it has exactly the intended value. */
function verifyEdits(
  root: JsonNode,
  edits: readonly TextEdit[],
  path: Path,
  change: ChildrenChange,
): readonly TextEdit[] {
  const after = parseJson(applyEdits(root.source, edits)).root;
  if (!after || !matchesChange(root, after, path, change))
    throw new Error(`Cannot apply this change to ${pointerOf(path)}. Edit the JSON directly instead.`);
  return edits;
}

function addChild(root: JsonNode, container: JsonNode, path: Path, valueText: string): readonly TextEdit[] {
  const { node } = container;
  const step = path.at(-1);
  const isList = kindOf(container) === 'array';
  const fitsContainer = isList ? typeof step === 'number' : typeof step === 'string' && kindOf(container) === 'object';
  if (!fitsContainer) return [];
  const children = childrenOf(container);
  const index = isList ? Math.min(Number(step), children.length) : children.length;
  const name = isList ? '' : `${JSON.stringify(step)}: `;
  const whitespace = whitespaceBeforeChild(container, children, path.length);
  const insertion = name + (whitespace.includes('\n') ? reindent(valueText, whitespace) : valueText);
  const chooseEdit = (): TextEdit => {
    const [previous, following] = [children[index - 1], children[index]];
    if (previous) return { from: previous.to, to: previous.to, insert: `,${whitespace}${insertion}` };
    if (following) return { from: following.from, to: following.from, insert: `${insertion},${whitespace}` };
    // The container is empty. Its closing bracket is indented one level less than the new child.
    const closingWhitespace = whitespace.replace(/(?:\t| {1,2})$/, '');
    const insert = whitespace + insertion + closingWhitespace;
    return { from: node.offset + 1, to: node.offset + node.length - 1, insert };
  };
  const added = { ...(!isList && { name: String(step) }), text: valueText };
  return verifyEdits(root, [chooseEdit()], path, (all) => all.toSpliced(index, 0, added));
}

/** The whitespace before each child of a container, which a new child copies. */
function whitespaceBeforeChild({ source, node }: JsonNode, children: readonly JsonChild[], depth: number): string {
  const [last, previous] = [children.at(-1), children.at(-2)];
  if (last) {
    const begin = previous ? source.indexOf(',', previous.to) + 1 : node.offset + 1;
    const whitespace = source.slice(begin, last.from);
    return previous || whitespace.includes('\n') ? whitespace : ' ';
  }
  // An empty container in a single-line text stays on that line. An empty root is a new document, so it gets line
  // breaks.
  if (depth > 1 && !source.includes('\n')) return '';
  const [indent, unit] = [lineIndent(source, node.offset), /^\t/m.test(source) ? '\t' : '  '];
  return `${source.includes('\r\n') ? '\r\n' : '\n'}${indent}${unit}`;
}

/**
 * Returns the edits that remove fields or items. Each one is removed with the comma after it, except at the end of the
 * container, where the comma before it is removed because JSON forbids trailing commas.
 */
function removalEdits(
  { node }: JsonNode,
  isRemoved: (child: JsonChild, index: number) => boolean,
  children: readonly JsonChild[],
): TextEdit[] {
  const lastKept = children.findLastIndex((child, index) => !isRemoved(child, index));
  const [kept, end] = [children[lastKept], children.at(-1)];
  if (!kept || !end) return [{ from: node.offset + 1, to: node.offset + node.length - 1, insert: '' }];
  const inside = children.slice(0, lastKept).flatMap((child, index) => {
    const next = children[index + 1];
    return next && isRemoved(child, index) ? { from: child.from, to: next.from, insert: '' } : [];
  });
  return kept === end ? inside : [...inside, { from: kept.to, to: end.to, insert: '' }];
}

/** Wraps the value in objects and arrays, for a path whose parents are missing too. */
const wrapInParents = (path: Path, valueText: string): string =>
  path.reduceRight<string>(
    (inner, segment) => (typeof segment === 'number' ? `[${inner}]` : `{${JSON.stringify(segment)}: ${inner}}`),
    valueText,
  );

/** The indentation of the line at this offset. */
const lineIndent = (source: string, offset: number): string =>
  /^[ \t]*/.exec(source.slice(source.lastIndexOf('\n', offset - 1) + 1, offset))?.[0] ?? '';

/** Pretty-prints objects and arrays, indented to match the line they start on. */
const reindent = (valueText: string, lineStart: string): string =>
  /^[{[]/.test(valueText) ? pretty(valueText).replaceAll('\n', lineStart) : valueText;

/** Trims an edit to the characters that differ, so that one keystroke in the form changes one character of the text. */
function minimizeEdit(source: string, { from, to, insert }: TextEdit): TextEdit {
  let start = 0;
  while (from + start < to && start < insert.length && source[from + start] === insert[start]) start++;
  let end = 0;
  const maxSuffix = Math.min(to - from, insert.length) - start;
  while (end < maxSuffix && source[to - 1 - end] === insert[insert.length - 1 - end]) end++;
  return { from: from + start, to: to - end, insert: insert.slice(start, insert.length - end) };
}

export const setOrRemove = (source: string, path: Path, valueText: string | undefined): readonly TextEdit[] =>
  valueText === undefined ? removeValue(source, path) : setValue(source, path, valueText);
