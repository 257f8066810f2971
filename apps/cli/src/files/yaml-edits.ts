import type { Document, Node, YAMLMap, YAMLSeq } from 'yaml';
import { isAlias, isCollection, isMap, isNode, isSeq, parseDocument, visit } from 'yaml';
import { alignItems, isJsonArray, isJsonObject, member, StructuralIds } from '@config-guardian/values';
import type { JsonObject, JsonValue } from '@config-guardian/values';
import type { Entry } from './yaml-entries';
import { entriesOf, NoPlaces } from './yaml-entries';
import type { Part } from './yaml-part';
import { partAround } from './yaml-part';
import type { Style } from './yaml-written';
import {
  isSingle,
  isWrittenScalar,
  styleOf,
  writeBehind,
  writeInBrackets,
  writeName,
  writeSingle,
  writeWhole,
} from './yaml-written';

/** The failsafe schema leaves all scalars as strings. */
const asWritten = { schema: 'failsafe', merge: true, uniqueKeys: false, prettyErrors: false } as const;

/**
 * Edits `text`, which parses to `before`, so that it parses to `after`, touching only the lines that differ. An alias
 * is expanded where it must differ from its anchor. Yields several candidates, best first; the caller must verify each
 * by parsing it.
 */
export function* editedYaml(text: string, before: JsonValue, after: JsonValue): Generator<string> {
  const style = styleOf(text);
  const part = partAround(text, before, after);
  const [edited] = part ? editsOf(text.slice(part.from, part.to), part, style) : [];
  if (part && edited !== undefined) yield text.slice(0, part.from) + edited + text.slice(part.to);
  // Fall back to the whole text, because the fragment may depend on an anchor elsewhere.
  yield* editsOf(text, { before, after }, style);
}

function* editsOf(
  text: string,
  { before, after }: Pick<Part, 'before' | 'after'>,
  styleOfText: Omit<Style, 'hasBlocks'>,
): Generator<string> {
  const document = parseDocument(text, { ...asWritten, keepSourceTokens: true });
  if (document.errors.length > 0 || !document.contents) return;
  for (const hasBlocks of [true, false]) {
    const style = { ...styleOfText, hasBlocks };
    const first = new YamlEditor(text, document, style, new Set());
    const edited = first.edit(before, after);
    if (edited !== undefined) yield edited;
    // Editing an anchor also changes its aliases, so try again with those aliases expanded.
    const anchors = first.changedAnchors();
    const apart = anchors.size > 0 ? new YamlEditor(text, document, style, anchors).edit(before, after) : undefined;
    if (apart !== undefined) yield apart;
  }
}

interface Edit {
  readonly from: number;
  readonly to: number;
  readonly written: string;
}

interface Kept {
  readonly entry: Entry;
  readonly isKept: boolean;
}

/** The maximum size of the table used to align two lists. */
const budget = 4_000_000;

class YamlEditor {
  readonly #edits: Edit[] = [];
  readonly #ids = new StructuralIds();

  constructor(
    private readonly text: string,
    private readonly document: Document.Parsed,
    private readonly style: Style,
    /** Aliases of these anchors are expanded. */
    private readonly anchors: ReadonlySet<string>,
  ) {}

  /** Returns undefined if the text uses syntax whose positions cannot be determined. */
  edit(before: JsonValue, after: JsonValue): string | undefined {
    try {
      const node = this.document.contents as Node;
      const [begin = 0, end = 0] = node.range ?? [];
      // A tag precedes the node's range, so start right after the leading comments.
      const from = node.tag === undefined ? begin : (/^(?:[ \t]*(?:#.*)?\n)*/.exec(this.text)?.[0].length ?? 0);
      const whole = { name: undefined, start: from, valueFrom: from, lacksColon: false, end, node };
      if (!this.#changeParts(node, before, after)) this.#replaceWhole(whole, after);
    } catch (error) {
      if (error instanceof NoPlaces) return undefined;
      throw error;
    }
    let [edited, copied] = ['', 0];
    for (const { from, to, written } of this.#edits.sort((one, other) => one.from - other.from || one.to - other.to)) {
      if (from < copied) return undefined;
      edited += this.text.slice(copied, from) + written;
      copied = to;
    }
    return edited + this.text.slice(copied);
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

  #isSame(one: JsonValue, other: JsonValue): boolean {
    return this.#ids.of(one) === this.#ids.of(other);
  }

  #change(entry: Entry, column: number, isInBrackets: boolean, before: JsonValue, after: JsonValue): void {
    const { node } = entry;
    const isToReplace = isAlias(node) && this.anchors.has(node.source);
    if (!isToReplace && this.#isSame(before, after) && (this.anchors.size === 0 || !isCollection(node))) return;
    if (this.#changeParts(node, before, after)) return;
    if (isWrittenScalar(node) && !node.type?.startsWith('BLOCK') && node.tag === undefined && isSingle(after)) {
      const written = writeSingle(after, node.type, isInBrackets);
      if (isInBrackets || !/\n/.test(String(after))) {
        this.#edits.push({ from: node.range[0], to: node.range[1], written });
        return;
      }
    }
    if (isInBrackets) this.#replaceInBrackets(entry, after);
    else this.#replaceBehind(entry, column, after);
  }

  /** Edits a collection's entries in place. Returns false if the whole node must be replaced instead. */
  #changeParts(node: Node | null, before: JsonValue, after: JsonValue): boolean {
    if (isMap(node) && isJsonObject(before) && isJsonObject(after)) return this.#changeMembers(node, before, after);
    return isSeq(node) && isJsonArray(before) && isJsonArray(after) && this.#changeItems(node, before, after);
  }

  #changeMembers(map: YAMLMap, before: JsonObject, after: JsonObject): boolean {
    const entries = entriesOf(map);
    const own = new Set(entries.flatMap(({ name }) => name ?? []));
    const inherited = Object.keys(before).filter((name) => !own.has(name));
    const isMergeKept = !inherited.some((name) => !Object.hasOwn(after, name)) && !this.#hasChangedAlias(entries);
    const judged = entries.map((entry) => ({
      entry,
      isKept: entry.name === undefined ? isMergeKept : Object.hasOwn(after, entry.name),
    }));
    const known = new Set([
      ...own,
      ...(isMergeKept ? inherited.filter((name) => this.#isStill(name, before, after)) : []),
    ]);
    const added = Object.keys(after).filter((name) => !known.has(name));
    if (!judged.some(({ isKept }) => isKept)) return entries.length === 0 && added.length === 0;
    const column = this.#columnOf(entries[0]?.start ?? 0);
    for (const { entry, isKept } of judged)
      if (isKept && entry.name !== undefined)
        this.#change(entry, column, map.flow === true, before[entry.name] ?? null, after[entry.name] ?? null);
    this.#remove(judged, map.flow === true);
    const last = map.flow ? judged.findLast(({ isKept }) => isKept)?.entry : entries.at(-1);
    for (const name of added)
      this.#addBehind(last as Entry, column, map.flow === true, name, member(after, name) ?? null);
    return true;
  }

  #isStill(name: string, before: JsonObject, after: JsonObject): boolean {
    return this.#isSame(member(before, name) ?? null, member(after, name) ?? null);
  }

  /** Whether a merge key refers to a changed anchor. */
  #hasChangedAlias(entries: readonly Entry[]): boolean {
    const merged = entries.flatMap(({ name, node }) => (name === undefined ? [node] : []));
    const aliases = merged.flatMap((node) => (isSeq(node) ? (node.items as Node[]) : [node]));
    return aliases.some((node) => isAlias(node) && this.anchors.has(node.source));
  }

  #changeItems(list: YAMLSeq, before: readonly JsonValue[], after: readonly JsonValue[]): boolean {
    const entries = entriesOf(list);
    const ids = (items: readonly JsonValue[]): number[] => items.map((item) => this.#ids.of(item));
    const { steps } = alignItems(ids(before), ids(after), budget);
    if (!steps.some((step) => step === 'keep' || step === 'change')) return steps.length === 0;
    const isInBrackets = list.flow === true;
    const column = this.#columnOf(entries[0]?.start ?? 0);
    const removed = new Set<number>();
    let [old, now] = [0, 0];
    for (const step of steps) {
      const entry = entries[old];
      if (step === 'add') {
        const value = after[now++] ?? null;
        if (old === 0) this.#addBefore(entries[0] as Entry, column, isInBrackets, value);
        else this.#addBehind(entries[old - 1] as Entry, column, isInBrackets, undefined, value);
        continue;
      }
      if (step === 'remove') removed.add(old);
      else if (entry) this.#change(entry, column, isInBrackets, before[old] ?? null, after[now++] ?? null);
      old++;
    }
    this.#remove(
      entries.map((entry, place) => ({ entry, isKept: !removed.has(place) })),
      isInBrackets,
    );
    return true;
  }

  /** Comments above the removed entries are kept. */
  #remove(judged: readonly Kept[], isInBrackets: boolean): void {
    for (let place = 0; place < judged.length; place++) {
      const from = place;
      while (judged[place]?.isKept === false) place++;
      if (place === from) continue;
      const run = judged.slice(from, place).map(({ entry }) => entry);
      const [first, last, previous, next] = [run[0], run.at(-1), judged[from - 1]?.entry, judged[place]?.entry];
      if (!first || !last) continue;
      if (isInBrackets) {
        const [start, end] = next ? [first.start, next.start] : [previous?.end ?? first.start, last.end];
        this.#edits.push({ from: start, to: end, written: '' });
      } else if (this.#isFirstOnLine(first.start)) {
        for (const { start, end } of run)
          this.#edits.push({ from: this.#lineStart(start), to: this.#nextLine(end, start), written: '' });
      } else if (next) this.#edits.push({ from: first.start, to: next.start, written: '' });
    }
  }

  #addBehind(previous: Entry, column: number, isInBrackets: boolean, name: string | undefined, value: JsonValue): void {
    if (isInBrackets) {
      const isOnOwnLine = this.#isFirstOnLine(previous.start);
      const lead = isOnOwnLine ? `,\n${' '.repeat(column)}` : ', ';
      const label = name === undefined ? '' : `${writeName(name, true)}: `;
      this.#edits.push({ from: previous.end, to: previous.end, written: lead + label + writeInBrackets(value) });
      return;
    }
    const from = this.#nextLine(previous.end, previous.start);
    const written = ' '.repeat(column) + this.#line(column, name, value);
    // The last line of a file may have no line break.
    const lead = from > 0 && this.text[from - 1] !== '\n' ? '\n' : '';
    this.#edits.push({ from, to: from, written: lead === '' ? `${written}\n` : lead + written });
  }

  #addBefore(next: Entry, column: number, isInBrackets: boolean, value: JsonValue): void {
    const gap = this.#isFirstOnLine(next.start) || !isInBrackets ? `\n${' '.repeat(column)}` : ' ';
    const written = isInBrackets ? `${writeInBrackets(value)},${gap}` : this.#line(column, undefined, value) + gap;
    this.#edits.push({ from: next.start, to: next.start, written });
  }

  #line(column: number, name: string | undefined, value: JsonValue): string {
    if (name === undefined) return `-${writeBehind('-', value, column, this.style)}`;
    return `${writeName(name, false)}:${writeBehind(':', value, column, this.style)}`;
  }

  #replaceInBrackets({ valueFrom, lacksColon, end, name }: Entry, value: JsonValue): void {
    const lead = lacksColon && name !== undefined ? ': ' : name === undefined ? '' : ' ';
    this.#edits.push({ from: valueFrom, to: end, written: lead + writeInBrackets(value) });
  }

  /** Replaces the value of a block entry, keeping a trailing comment on its first line. */
  #replaceBehind({ name, valueFrom, end, node }: Entry, column: number, value: JsonValue): void {
    const sign = this.text[valueFrom - 1] === '-' && name === undefined ? '-' : ':';
    const [first = '', ...others] = writeBehind(sign, value, column, this.style).split('\n');
    const lineEnd = this.#lineEnd(valueFrom);
    const isOnLaterLine = isNode(node) && (node.range?.[0] ?? 0) > lineEnd;
    const isBlock = end > lineEnd && !isOnLaterLine;
    const remarkFrom = isOnLaterLine || isBlock ? valueFrom : end;
    const remark =
      isCollection(node) && isBlock ? '' : (/[ \t]+#.*$/.exec(this.text.slice(remarkFrom, lineEnd))?.[0] ?? '');
    const written = [first + remark, ...others].join('\n');
    const to = end <= lineEnd && remark !== '' ? lineEnd : end;
    this.#edits.push({
      from: valueFrom,
      to,
      written: this.text[to - 1] === '\n' && to > valueFrom ? `${written}\n` : written,
    });
  }

  /** Replaces the whole document, keeping the comments above and below it. */
  #replaceWhole({ start, end, node }: Entry, value: JsonValue): void {
    const isInBrackets = isCollection(node) && node.flow === true;
    const written = isInBrackets ? writeInBrackets(value) : writeWhole(value, this.style).replace(/\n$/, '');
    const isWithBreak = this.text[end - 1] === '\n' && end > start;
    this.#edits.push({ from: start, to: end, written: isWithBreak ? `${written}\n` : written });
  }

  #lineStart = (offset: number): number => this.text.lastIndexOf('\n', offset - 1) + 1;
  #lineEnd(offset: number): number {
    const end = this.text.indexOf('\n', offset);
    return end < 0 ? this.text.length : end;
  }
  #columnOf = (offset: number): number => offset - this.#lineStart(offset);
  #isFirstOnLine = (offset: number): boolean => this.text.slice(this.#lineStart(offset), offset).trim() === '';

  /** Returns the start of the line after a node. A block scalar already ends there. */
  #nextLine(end: number, start: number): number {
    if (end > start && this.text[end - 1] === '\n') return end;
    return Math.min(this.#lineEnd(end) + 1, this.text.length);
  }
}
