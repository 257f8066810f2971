// YAML has block collections, which use indentation, and flow collections, which use `{}` and `[]` (`isFlow`).
// An entry is one field of a map or one item of a list. A list item and a merge key (`<<`) have no `name`.
// `column` is the indentation of a collection's entries. All other positions are offsets into the text.
import {
  type Document,
  isAlias,
  isCollection,
  isMap,
  isNode,
  isSeq,
  type Node,
  parseDocument,
  visit,
  type YAMLMap,
  type YAMLSeq,
} from 'yaml';
import {
  alignItems,
  getOwnField,
  isJsonArray,
  isJsonObject,
  type JsonObject,
  type JsonValue,
  StructuralIds,
} from '@config-guardian/values';
import { entriesOf, type Entry, UnsupportedSyntaxError } from './yaml-entries';
import { findFragment, type Fragment } from './yaml-fragment';
import {
  detectStyle,
  hasScalarSource,
  isScalarValue,
  renderAfterIndicator,
  renderDocument,
  renderFlow,
  renderKey,
  renderScalar,
  type Style,
} from './yaml-rendering';

/** The failsafe schema leaves all scalars as strings. */
const parseOptions = { schema: 'failsafe', merge: true, uniqueKeys: false, prettyErrors: false } as const;

/**
 * Edits `text`, which parses to `before`, so that it parses to `after`, touching only the lines that differ. An alias
 * is expanded where it must differ from its anchor. Yields several candidates, best first; the caller must verify each
 * by parsing it.
 */
export function* editYaml(text: string, before: JsonValue, after: JsonValue): Generator<string> {
  const style = detectStyle(text);
  const fragment = findFragment(text, before, after);
  const [edited] = fragment ? candidateEdits(text.slice(fragment.from, fragment.to), fragment, style) : [];
  if (fragment && edited !== undefined) yield text.slice(0, fragment.from) + edited + text.slice(fragment.to);
  // Fall back to the whole text, because the fragment may depend on an anchor elsewhere.
  yield* candidateEdits(text, { before, after }, style);
}

function* candidateEdits(
  text: string,
  { before, after }: Pick<Fragment, 'before' | 'after'>,
  baseStyle: Pick<Style, 'indent' | 'indentSeq'>,
): Generator<string> {
  const document = parseDocument(text, { ...parseOptions, keepSourceTokens: true });
  if (document.errors.length > 0 || !document.contents) return;
  for (const allowsBlockScalars of [true, false]) {
    const style = { ...baseStyle, allowsBlockScalars };
    const editor = new YamlEditor(text, document, style, new Set());
    const edited = editor.edit(before, after);
    if (edited !== undefined) yield edited;
    // Editing an anchor also changes its aliases, so try again with those aliases expanded.
    const anchors = editor.changedAnchors();
    const expanded = anchors.size > 0 ? new YamlEditor(text, document, style, anchors).edit(before, after) : undefined;
    if (expanded !== undefined) yield expanded;
  }
}

interface Edit {
  readonly from: number;
  readonly to: number;
  readonly replacement: string;
}

interface MarkedEntry {
  readonly entry: Entry;
  readonly isKept: boolean;
}

/** The maximum size of the table used to align two lists. */
const maxAlignmentCells = 4_000_000;

/** Collects the text edits that turn one YAML document into another, and applies them. */
class YamlEditor {
  readonly #edits: Edit[] = [];
  readonly #ids = new StructuralIds();

  constructor(
    private readonly text: string,
    private readonly document: Document.Parsed,
    private readonly style: Style,
    /** Aliases of these anchors are expanded. */
    private readonly anchorsToExpand: ReadonlySet<string>,
  ) {}

  /** Returns undefined if the text uses syntax whose positions cannot be determined. */
  edit(before: JsonValue, after: JsonValue): string | undefined {
    try {
      const node = this.document.contents as Node;
      const [begin = 0, end = 0] = node.range ?? [];
      // A tag precedes the node's range, so start right after the leading comments.
      const from = node.tag === undefined ? begin : (/^(?:[ \t]*(?:#.*)?\n)*/.exec(this.text)?.[0].length ?? 0);
      const rootEntry = { name: undefined, start: from, valueFrom: from, lacksColon: false, end, node };
      if (!this.#editEntries(node, before, after)) this.#replaceDocument(rootEntry, after);
    } catch (error) {
      if (error instanceof UnsupportedSyntaxError) return undefined;
      throw error;
    }
    let [edited, copiedUpTo] = ['', 0];
    for (const { from, to, replacement } of this.#edits.sort((a, b) => a.from - b.from || a.to - b.to)) {
      if (from < copiedUpTo) return undefined;
      edited += this.text.slice(copiedUpTo, from) + replacement;
      copiedUpTo = to;
    }
    return edited + this.text.slice(copiedUpTo);
  }

  /** Returns the anchors whose content was edited or removed. */
  changedAnchors(): ReadonlySet<string> {
    const changed = new Set<string>();
    visit(this.document, {
      Node: (_, node) => {
        if (isAlias(node) || node.anchor === undefined) return;
        const [start = 0, end = 0] = node.range ?? [];
        if (this.#edits.some(({ from, to }) => from <= end && to >= start)) changed.add(node.anchor);
      },
    });
    return changed;
  }

  #isSame(a: JsonValue, b: JsonValue): boolean {
    return this.#ids.idOf(a) === this.#ids.idOf(b);
  }

  #editValue(entry: Entry, column: number, isFlow: boolean, before: JsonValue, after: JsonValue): void {
    const { node } = entry;
    const mustExpand = isAlias(node) && this.anchorsToExpand.has(node.source);
    const mayContainAliasToExpand = this.anchorsToExpand.size > 0 && isCollection(node);
    if (!mustExpand && this.#isSame(before, after) && !mayContainAliasToExpand) return;
    if (this.#editEntries(node, before, after)) return;
    if (hasScalarSource(node) && !node.type?.startsWith('BLOCK') && node.tag === undefined && isScalarValue(after)) {
      const replacement = renderScalar(after, node.type, isFlow);
      if (isFlow || !/\n/.test(String(after))) {
        this.#edits.push({ from: node.range[0], to: node.range[1], replacement });
        return;
      }
    }
    if (isFlow) this.#replaceFlowValue(entry, after);
    else this.#replaceBlockValue(entry, column, after);
  }

  /** Edits a collection's entries in place. Returns false if the whole node must be replaced instead. */
  #editEntries(node: Node | null, before: JsonValue, after: JsonValue): boolean {
    if (isMap(node) && isJsonObject(before) && isJsonObject(after)) return this.#editMap(node, before, after);
    return isSeq(node) && isJsonArray(before) && isJsonArray(after) && this.#editSequence(node, before, after);
  }

  #editMap(map: YAMLMap, before: JsonObject, after: JsonObject): boolean {
    const entries = entriesOf(map);
    const ownNames = new Set(entries.flatMap(({ name }) => name ?? []));
    // Inherited fields come from a merge key, which must go if one of them is removed or its anchor has changed.
    const inheritedNames = Object.keys(before).filter((name) => !ownNames.has(name));
    const keepsMergeKey =
      !inheritedNames.some((name) => !Object.hasOwn(after, name)) && !this.#hasChangedAlias(entries);
    const markedEntries = entries.map((entry) => ({
      entry,
      isKept: entry.name === undefined ? keepsMergeKey : Object.hasOwn(after, entry.name),
    }));
    const existingNames = new Set([
      ...ownNames,
      ...(keepsMergeKey ? inheritedNames.filter((name) => this.#isUnchanged(name, before, after)) : []),
    ]);
    const addedNames = Object.keys(after).filter((name) => !existingNames.has(name));
    if (!markedEntries.some(({ isKept }) => isKept)) return entries.length === 0 && addedNames.length === 0;
    const column = this.#columnOf(entries[0]?.start ?? 0);
    for (const { entry, isKept } of markedEntries)
      if (isKept && entry.name !== undefined)
        this.#editValue(entry, column, map.flow === true, before[entry.name] ?? null, after[entry.name] ?? null);
    this.#remove(markedEntries, map.flow === true);
    const last = map.flow ? markedEntries.findLast(({ isKept }) => isKept)?.entry : entries.at(-1);
    for (const name of addedNames)
      this.#insertAfter(last as Entry, column, map.flow === true, name, getOwnField(after, name) ?? null);
    return true;
  }

  #isUnchanged(name: string, before: JsonObject, after: JsonObject): boolean {
    return this.#isSame(getOwnField(before, name) ?? null, getOwnField(after, name) ?? null);
  }

  /** Whether a merge key refers to a changed anchor. */
  #hasChangedAlias(entries: readonly Entry[]): boolean {
    const merged = entries.flatMap(({ name, node }) => (name === undefined ? [node] : []));
    const aliases = merged.flatMap((node) => (isSeq(node) ? (node.items as Node[]) : [node]));
    return aliases.some((node) => isAlias(node) && this.anchorsToExpand.has(node.source));
  }

  #editSequence(list: YAMLSeq, before: readonly JsonValue[], after: readonly JsonValue[]): boolean {
    const entries = entriesOf(list);
    const ids = (items: readonly JsonValue[]): number[] => items.map((item) => this.#ids.idOf(item));
    const { steps } = alignItems(ids(before), ids(after), maxAlignmentCells);
    if (!steps.some((step) => step === 'keep' || step === 'change')) return steps.length === 0;
    const isFlow = list.flow === true;
    const column = this.#columnOf(entries[0]?.start ?? 0);
    const removed = new Set<number>();
    let [oldIndex, newIndex] = [0, 0];
    for (const step of steps) {
      const entry = entries[oldIndex];
      if (step === 'add') {
        const value = after[newIndex++] ?? null;
        if (oldIndex === 0) this.#insertBefore(entries[0] as Entry, column, isFlow, value);
        else this.#insertAfter(entries[oldIndex - 1] as Entry, column, isFlow, undefined, value);
        continue;
      }
      if (step === 'remove') removed.add(oldIndex);
      else if (entry) this.#editValue(entry, column, isFlow, before[oldIndex] ?? null, after[newIndex++] ?? null);
      oldIndex++;
    }
    this.#remove(
      entries.map((entry, index) => ({ entry, isKept: !removed.has(index) })),
      isFlow,
    );
    return true;
  }

  /** Removes the entries that are not marked as kept. Comments above them stay. */
  #remove(markedEntries: readonly MarkedEntry[], isFlow: boolean): void {
    for (let index = 0; index < markedEntries.length; index++) {
      const from = index;
      while (markedEntries[index]?.isKept === false) index++;
      if (index === from) continue;
      const removedEntries = markedEntries.slice(from, index).map(({ entry }) => entry);
      const [first, last, previous, next] = [
        removedEntries[0],
        removedEntries.at(-1),
        markedEntries[from - 1]?.entry,
        markedEntries[index]?.entry,
      ];
      if (!first || !last) continue;
      if (isFlow) {
        const [start, end] = next ? [first.start, next.start] : [previous?.end ?? first.start, last.end];
        this.#edits.push({ from: start, to: end, replacement: '' });
      } else if (this.#isFirstOnLine(first.start)) {
        for (const { start, end } of removedEntries)
          this.#edits.push({ from: this.#lineStart(start), to: this.#nextLine(end, start), replacement: '' });
      } else if (next) this.#edits.push({ from: first.start, to: next.start, replacement: '' });
    }
  }

  #insertAfter(previous: Entry, column: number, isFlow: boolean, name: string | undefined, value: JsonValue): void {
    if (isFlow) {
      const isOnOwnLine = this.#isFirstOnLine(previous.start);
      const separator = isOnOwnLine ? `,\n${' '.repeat(column)}` : ', ';
      const label = name === undefined ? '' : `${renderKey(name, true)}: `;
      this.#edits.push({ from: previous.end, to: previous.end, replacement: separator + label + renderFlow(value) });
      return;
    }
    const from = this.#nextLine(previous.end, previous.start);
    const replacement = ' '.repeat(column) + this.#renderEntry(column, name, value);
    // The last line of a file may have no line break.
    const separator = from > 0 && this.text[from - 1] !== '\n' ? '\n' : '';
    this.#edits.push({ from, to: from, replacement: separator === '' ? `${replacement}\n` : separator + replacement });
  }

  #insertBefore(next: Entry, column: number, isFlow: boolean, value: JsonValue): void {
    const gap = this.#isFirstOnLine(next.start) || !isFlow ? `\n${' '.repeat(column)}` : ' ';
    const replacement = isFlow ? `${renderFlow(value)},${gap}` : this.#renderEntry(column, undefined, value) + gap;
    this.#edits.push({ from: next.start, to: next.start, replacement });
  }

  #renderEntry(column: number, name: string | undefined, value: JsonValue): string {
    if (name === undefined) return `-${renderAfterIndicator('-', value, column, this.style)}`;
    return `${renderKey(name, false)}:${renderAfterIndicator(':', value, column, this.style)}`;
  }

  #replaceFlowValue({ valueFrom, lacksColon, end, name }: Entry, value: JsonValue): void {
    const fieldSeparator = lacksColon ? ': ' : ' ';
    const separator = name === undefined ? '' : fieldSeparator;
    this.#edits.push({ from: valueFrom, to: end, replacement: separator + renderFlow(value) });
  }

  /** Replaces the value of a block entry, keeping a trailing comment on its first line. */
  #replaceBlockValue({ name, valueFrom, end, node }: Entry, column: number, value: JsonValue): void {
    const indicator = this.text[valueFrom - 1] === '-' && name === undefined ? '-' : ':';
    const [first = '', ...others] = renderAfterIndicator(indicator, value, column, this.style).split('\n');
    const lineEnd = this.#lineEnd(valueFrom);
    const startsOnLaterLine = isNode(node) && (node.range?.[0] ?? 0) > lineEnd;
    const continuesOnNextLine = end > lineEnd && !startsOnLaterLine;
    const commentFrom = startsOnLaterLine || continuesOnNextLine ? valueFrom : end;
    const comment =
      isCollection(node) && continuesOnNextLine
        ? ''
        : (/[ \t]+#.*$/.exec(this.text.slice(commentFrom, lineEnd))?.[0] ?? '');
    const replacement = [first + comment, ...others].join('\n');
    const to = end <= lineEnd && comment !== '' ? lineEnd : end;
    this.#edits.push({
      from: valueFrom,
      to,
      replacement: this.text[to - 1] === '\n' && to > valueFrom ? `${replacement}\n` : replacement,
    });
  }

  /** Replaces the whole document, keeping the comments above and below it. */
  #replaceDocument({ start, end, node }: Entry, value: JsonValue): void {
    const isFlow = isCollection(node) && node.flow === true;
    const replacement = isFlow ? renderFlow(value) : renderDocument(value, this.style).replace(/\n$/, '');
    const endsWithNewline = this.text[end - 1] === '\n' && end > start;
    this.#edits.push({ from: start, to: end, replacement: endsWithNewline ? `${replacement}\n` : replacement });
  }

  #lineStart = (offset: number): number => this.text.lastIndexOf('\n', offset - 1) + 1;
  #lineEnd(offset: number): number {
    const end = this.text.indexOf('\n', offset);
    return end < 0 ? this.text.length : end;
  }
  #columnOf = (offset: number): number => offset - this.#lineStart(offset);
  #isFirstOnLine = (offset: number): boolean => this.text.slice(this.#lineStart(offset), offset).trim() === '';

  /** Returns the start of the line after a node. The range of a block scalar already ends at that offset. */
  #nextLine(end: number, start: number): number {
    if (end > start && this.text[end - 1] === '\n') return end;
    return Math.min(this.#lineEnd(end) + 1, this.text.length);
  }
}
