// Edits a TOML file in place, and finds the line of a value. A statement is a pair (`key = value`) or a section, which
// is a `[header]` with the pairs below it. `findDefinitions` arranges the statements as a tree with the shape of the
// file's value, and `TomlEditor` walks that tree and collects text edits. edit-toml-value.ts edits the value of a pair.
import type { AST } from 'toml-eslint-parser';
import { isSameJsonValue } from '../json/json-equality';
import { getOwnField, isJsonArray, isJsonObject, type JsonObject, type JsonValue } from '../json/json-value';
import { editValue, pairItems, type ValueChange } from './edit-toml-value';
import { FileFormatError } from './file-format-error';
import { namesOf, parseToml, valueOfDocument } from './read-toml';
import { isTableArray, keyText, needsHeader, sectionsText, type TomlPath, valueText } from './write-toml';

/** The statements that define a value. Those of a table can be spread over the whole file. */
interface Definition {
  /** The first statement that mentions the value. */
  readonly first: AST.TOMLNode;
  /** The fields of a table, or the items of an array of tables. */
  readonly children: Map<string, Definition>;
  /** Set if the value follows a key. */
  pair?: AST.TOMLKeyValue;
  /** Set if the table has a header. */
  section?: AST.TOMLTable;
  /** The last pair that sets something in this table without a further header, and the dotted key that leads here. */
  lastPair?: { readonly node: AST.TOMLKeyValue; readonly prefix: readonly string[] };
  /** The end of the last section that defines a part of the value. */
  end: number;
}

/** Changes only the lines whose values differ, and keeps comments. Lines must end in `\n`, not `\r\n`. */
export function editToml(text: string, value: JsonValue): string {
  if (!isJsonObject(value)) throw new FileFormatError('Only an object can be written as TOML.');
  if (!text.endsWith('\n')) return editToml(`${text}\n`, value).replace(/\n$/, '');
  const document = parseToml(text);
  const editor = new TomlEditor(text);
  editor.editTable(findDefinitions(document, text), { before: valueOfDocument(document), after: value, path: [] });
  return editor.result();
}

/** Parses the text once. The result returns the line of the value at a path, or of its nearest existing parent. */
export function indexTomlLines(text: string): (tokens: readonly string[]) => number {
  const root = findDefinitions(parseToml(text), text);
  return (tokens) => lineOf(root, tokens);
}

function lineOf(root: Definition, tokens: readonly string[]): number {
  let definition = root;
  for (const [depth, token] of tokens.entries()) {
    if (definition.pair) return locateInline(definition.pair.value, tokens.slice(depth)).loc.start.line;
    const child = definition.children.get(token);
    if (!child) break;
    definition = child;
  }
  return (definition.section ?? definition.first).loc.start.line;
}

function locateInline(node: AST.TOMLContentNode, tokens: readonly string[]): AST.TOMLNode {
  if (node.type === 'TOMLValue' || tokens.length === 0) return node;
  if (node.type === 'TOMLArray') {
    const element = node.elements[Number(tokens[0])];
    return element ? locateInline(element, tokens.slice(1)) : node;
  }
  const pair = node.body.find(({ key }) => namesOf(key).every((name, depth) => name === (tokens[depth] ?? name)));
  return pair ? locateInline(pair.value, tokens.slice(pair.key.keys.length)) : node;
}

function findDefinitions(document: AST.TOMLTopLevelTable, text: string): Definition {
  const root: Definition = { first: document, children: new Map(), end: text.length };
  const enter = (parent: Definition, name: string, first: AST.TOMLNode, end: number): Definition => {
    const child = parent.children.get(name) ?? { first, children: new Map<string, Definition>(), end };
    parent.children.set(name, child);
    child.end = end;
    return child;
  };
  const addPairs = (table: Definition, pairs: readonly AST.TOMLKeyValue[]): void => {
    for (const node of pairs) {
      const names = namesOf(node.key);
      let definition = table;
      for (const [depth, name] of names.entries()) {
        definition.lastPair = { node, prefix: names.slice(0, depth) };
        definition = enter(definition, name, node, pairs.at(-1)?.range[1] ?? 0);
      }
      definition.pair = node;
    }
  };
  const rootPairs = document.body.filter((node) => node.type === 'TOMLKeyValue');
  addPairs(root, rootPairs);
  for (const section of document.body.filter((node) => node.type === 'TOMLTable')) {
    let table = root;
    for (const step of section.resolvedKey) table = enter(table, String(step), section, section.range[1]);
    table.section = section;
    addPairs(table, section.body);
  }
  return root;
}

interface TextEdit {
  readonly start: number;
  readonly end: number;
  readonly source: string;
  readonly isSection?: boolean;
}

/**
 * Orders the edits at one offset. New pairs come before new sections, so that they stay in the section above.
 * Replacements and removals come last.
 */
function rankOf({ start, end, isSection }: TextEdit): number {
  if (end > start) return 2;
  return isSection ? 1 : 0;
}

class TomlEditor {
  readonly #edits: TextEdit[] = [];

  constructor(private readonly text: string) {}

  result(): string {
    const edits = this.#edits.toSorted((a, b) => a.start - b.start || rankOf(a) - rankOf(b));
    let [edited, copiedUpTo] = ['', 0];
    for (const { start, end, source } of edits) {
      edited += this.text.slice(copiedUpTo, Math.max(start, copiedUpTo)) + source;
      copiedUpTo = Math.max(end, copiedUpTo);
    }
    return edited + this.text.slice(copiedUpTo);
  }

  editTable(table: Definition, change: ValueChange<JsonObject>): void {
    const keptNames = new Set<string>();
    for (const [name, child] of table.children) {
      const [before = null, after] = [getOwnField(change.before, name), getOwnField(change.after, name)];
      if (after !== undefined && this.#editInPlace(child, { before, after, path: [...change.path, name] }))
        keptNames.add(name);
      else this.#remove(child);
    }
    const added = Object.entries(change.after).filter(([name]) => !keptNames.has(name));
    // A table that lists its objects inline, such as the dependencies of Cargo.toml, gets new ones inline too.
    const prefersInline = [...table.children.values()].some(({ pair }) => pair?.value.type === 'TOMLInlineTable');
    const isPair = ([, value]: readonly [string, JsonValue]): boolean => prefersInline || !needsHeader(value);
    if (added.some(isPair)) this.#addPairs(table, added.filter(isPair), change.path);
    for (const [name, value] of added.filter((field) => !isPair(field)))
      this.#addSection(this.#lineEnd(table.end), sectionsText(value, [...change.path, name]));
  }

  /** Returns false if the statements that define the old value cannot express the new one. */
  #editInPlace(definition: Definition, { before, after, path }: ValueChange): boolean {
    if (isSameJsonValue(before, after)) return true;
    if (definition.pair) {
      const { value } = definition.pair;
      const [start, end] = value.range;
      this.#edits.push({ start, end, source: editValue(this.text, value, { before, after, path }) });
    } else if (isJsonArray(before) && isTableArray(after)) this.#editTableArray(definition, { before, after, path });
    else if (isJsonObject(before) && isJsonObject(after) && (definition.section || Object.keys(after).length > 0))
      this.editTable(definition, { before, after, path });
    else return false;
    return true;
  }

  #editTableArray(array: Definition, change: ValueChange<readonly JsonValue[]>): void {
    let previous: Definition | undefined;
    // An added item has no `index` and a removed one no `newIndex`. With -1, `item` or `after` is then undefined.
    for (const { index = -1, newIndex = -1 } of pairItems(change.before, change.after)) {
      const item = array.children.get(String(index));
      const [before = null, after] = [change.before[index], change.after[newIndex]];
      const path = [...change.path, newIndex];
      if (item && after !== undefined) this.#editInPlace(item, { before, after, path });
      else if (item) this.#remove(item);
      else if (previous) this.#addSection(this.#lineEnd(previous.end), sectionsText(after ?? null, path));
      else this.#addSection(this.#commentsStart(array.first), `${sectionsText(after ?? null, path).slice(1)}\n`);
      previous = item ?? previous;
    }
  }

  /** Adds pairs after the table's last pair or its header. A nested table that has neither gets a header. */
  #addPairs(table: Definition, fields: readonly (readonly [string, JsonValue])[], path: TomlPath): void {
    const { lastPair, section, first } = table;
    const previous = lastPair?.node ?? section;
    const indent = previous ? this.text.slice(this.#lineStart(previous), previous.range[0]) : '';
    const source = fields
      .map(([name, value]) => {
        const key = keyText([...(lastPair?.prefix ?? []), name]);
        return `${indent}${key} = ${valueText(value, [...path, name])}\n`;
      })
      .join('');
    if (!previous && path.length > 0)
      return this.#addSection(this.#lineEnd(table.end), `\n[${keyText(path)}]\n${source}`);
    // Without `previous`, this is the root table, whose pairs must come before the first section.
    const start = previous ? this.#lineEnd(previous.range[1]) : this.#commentsStart(first);
    this.#edits.push({ start, end: start, source: previous ? source : `${source}\n` });
  }

  #addSection(start: number, source: string): void {
    this.#edits.push({ start, end: start, source, isSection: true });
  }

  /** Removes all statements of a value. Comments on lines of their own are kept. */
  #remove({ pair, section, children }: Definition): void {
    if (pair) this.#edits.push({ start: this.#lineStart(pair), end: this.#lineEnd(pair.range[1]), source: '' });
    if (section) {
      const start = this.#lineStart(section);
      const emptyLineLength = start >= 2 && this.text.startsWith('\n\n', start - 2) ? 1 : 0;
      this.#edits.push({ start: start - emptyLineLength, end: this.#lineEnd(section.key.range[1]), source: '' });
    }
    for (const child of children.values()) this.#remove(child);
  }

  #lineStart({ range: [offset] }: AST.TOMLNode): number {
    return offset === 0 ? 0 : this.text.lastIndexOf('\n', offset - 1) + 1;
  }

  /** The offset after the line break that follows `offset`. */
  #lineEnd(offset: number): number {
    return this.text.indexOf('\n', offset) + 1 || this.text.length;
  }

  /** The start of the comment lines directly above a header, which describe it. */
  #commentsStart(header: AST.TOMLNode): number {
    let start = this.#lineStart(header);
    while (start > 1) {
      const previousStart = this.text.lastIndexOf('\n', start - 2) + 1;
      const line = this.text.slice(previousStart, start);
      // A line with triple quotes could be the end of a multi-line string.
      if (!/^[ \t]*#/.test(line) || /"""|'''/.test(line)) break;
      start = previousStart;
    }
    return start;
  }
}
