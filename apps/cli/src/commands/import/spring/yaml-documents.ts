// Reads a YAML file as Spring Boot does. `readYaml` rejects much of this, because other parsers read it differently.
import { type Event, EVENT_ID, getScalarValue, SCALAR_STYLE, type ScalarEvent } from 'js-yaml';
import { jsonText, type JsonValue } from '@config-guardian/values';
import { parseYamlEvents, YamlSyntaxError } from '@config-guardian/values/yaml';
import { FormatError } from '../../../files/file-format';
import { decodeFile } from '../../../files/file-text';
import { childName, type ParsedDocument, type ParsedFile, type Property } from './properties';
import { implicitTagOf, scalarValue } from './yaml-scalars';

interface ScalarNode {
  readonly kind: 'scalar';
  readonly value: JsonValue;
  readonly line: number;
  /** The resolved tag, such as `int`, or `merge` for `<<`. */
  readonly tag: string;
  /** Whether the value prints differently from how it is written. */
  readonly isRespelled: boolean;
}

/** A list is a collection whose fields are `[0]`, `[1]` and so on. */
interface CollectionNode {
  readonly kind: 'list' | 'map';
  readonly fields: Map<string, YamlNode>;
  readonly line: number;
}

type YamlNode = ScalarNode | CollectionNode;

/** A few nested aliases could otherwise exhaust memory. */
const maxNodes = 500_000;

const typeNames: Readonly<Record<string, string>> = { bool: 'a boolean', int: 'an integer', float: 'a decimal number' };

/** Throws `FormatError` for a file that Spring rejects. */
export function readYamlDocuments(bytes: Buffer): ParsedFile {
  try {
    const { text, events } = parseYamlEvents(decodeFile(bytes).text);
    return new DocumentReader(text, events).read();
  } catch (error) {
    throw error instanceof YamlSyntaxError ? new FormatError(`${error.message}.`, error.line) : error;
  }
}

class DocumentReader {
  readonly #notes: ParsedFile['notes'][number][] = [];
  readonly #emptyMaps: string[] = [];
  #anchors = new Map<string, YamlNode>();
  #comments = new Map<string, string[]>();
  /** Comments that wait for the next name. */
  #pendingComments: string[] = [];
  #lastName: string | undefined;
  #nextEventIndex = 0;
  /** The end of the last scalar. Any `#` between it and the next scalar starts a comment. */
  #offset = 0;
  #line = 1;
  #nodeCount = 0;

  constructor(
    private readonly text: string,
    private readonly events: readonly Event[],
  ) {}

  read(): ParsedFile {
    const documents: ParsedDocument[] = [];
    while (this.events[this.#nextEventIndex++]?.type === EVENT_ID.DOCUMENT) {
      [this.#anchors, this.#comments] = [new Map(), new Map()];
      const root = this.#readNode('');
      this.#nextEventIndex++;
      if (root.kind === 'scalar' && root.value === null) continue;
      const properties = new Map<string, Property>();
      this.#flatten(root.kind === 'map' ? '' : 'document', root, properties);
      documents.push({ properties, comments: this.#comments });
    }
    this.#advance(this.text.length, this.text.length);
    return { documents, emptyMaps: this.#emptyMaps, notes: this.#notes };
  }

  #flatten(name: string, node: YamlNode, properties: Map<string, Property>): void {
    const { line } = node;
    if (++this.#nodeCount > maxNodes) this.#fail(`With its aliases expanded, the file has over ${maxNodes} values.`);
    if (node.kind !== 'scalar') {
      if (node.kind === 'list' && node.fields.size === 0) properties.set(name, { value: [], line });
      if (node.kind === 'map' && node.fields.size === 0) this.#emptyMaps.push(name);
      for (const [field, child] of node.fields) this.#flatten(childName(name, field), child, properties);
      return;
    }
    const earlier = properties.get(name);
    if (earlier)
      this.#notes.push({
        kind: 'decision',
        line,
        message: `${name} is also set on line ${earlier.line}. This one wins.`,
      });
    if (node.isRespelled) {
      const message = `Spring reads ${name} as ${typeNames[node.tag]}, and serves it in another notation. That is what was imported.`;
      this.#notes.push({ kind: 'decision', line, message });
    }
    properties.set(name, { value: node.value, line });
  }

  /** `name` is undefined for a key. */
  #readNode(name: string | undefined): YamlNode {
    const event = this.events[this.#nextEventIndex++];
    if (!event || event.type === EVENT_ID.DOCUMENT || event.type === EVENT_ID.POP) throw new Error('expected a node');
    const anchor = event.anchorStart < 0 ? undefined : this.text.slice(event.anchorStart, event.anchorEnd);
    if (event.type === EVENT_ID.ALIAS) {
      this.#advance(event.anchorStart, event.anchorEnd);
      return this.#anchors.get(anchor ?? '') ?? this.#fail('This alias has no anchor above it in the same document.');
    }
    const tag = event.tagStart < 0 ? undefined : this.text.slice(event.tagStart, event.tagEnd).replace(/^!!/, '');
    let node: YamlNode;
    if (event.type === EVENT_ID.SCALAR) node = this.#readScalar(event, tag, name);
    else if (tag !== undefined && !['!', 'seq', 'map', 'set'].includes(tag)) return this.#rejectTag(event.tagStart);
    else if (event.type === EVENT_ID.SEQUENCE) node = this.#readList(name ?? '');
    else node = this.#readMap(name ?? '', tag === 'set');
    if (anchor !== undefined) this.#anchors.set(anchor, node);
    return node;
  }

  #readScalar(event: ScalarEvent, explicitTag: string | undefined, name: string | undefined): ScalarNode {
    const isEmpty = event.valueStart < 0;
    const line = isEmpty ? this.#line : this.#advance(event.valueStart, event.valueEnd);
    if (name && !isEmpty) this.#attachComments(name);
    const source = isEmpty ? '' : getScalarValue(this.text, event);
    const isPlain = event.style === SCALAR_STYLE.PLAIN;
    if (isPlain && source === '<<' && name === undefined)
      return { kind: 'scalar', value: source, line, tag: 'merge', isRespelled: false };
    const implicitTag = isPlain || explicitTag === '!' ? implicitTagOf(source) : 'str';
    const tag = explicitTag === undefined || explicitTag === '!' ? implicitTag : explicitTag;
    const value = scalarValue(tag, source);
    if (value === undefined) return this.#rejectTag(event.tagStart);
    return { kind: 'scalar', value, line, tag, isRespelled: tag in typeNames && printed(value) !== source };
  }

  #readList(name: string): CollectionNode {
    const list: CollectionNode = { kind: 'list', fields: new Map(), line: this.#line };
    while (this.#hasMore()) {
      const field = `[${list.fields.size}]`;
      list.fields.set(field, this.#readNode(name + field));
    }
    return list;
  }

  #readMap(name: string, isSet: boolean): CollectionNode {
    const map: CollectionNode = { kind: isSet ? 'list' : 'map', fields: new Map(), line: this.#line };
    const ownFields = new Set<string>();
    while (this.#hasMore()) {
      const key = this.#readNode(undefined);
      if (key.kind !== 'scalar') return this.#fail('A key must be a scalar. Quote it if it starts with [ or {.');
      if (key.tag === 'merge') {
        this.#merge(map, this.#readNode(name));
        continue;
      }
      const field = key.tag === 'str' ? printed(key.value) : `[${printed(key.value)}]`;
      // `404` and `"[404]"` are different keys, although they become the same field.
      if (ownFields.has(key.tag + field)) this.#fail('Duplicate key, which Spring rejects. Remove one of the two.');
      ownFields.add(key.tag + field);
      if (key.isRespelled) {
        const message = `Spring reads this key as ${typeNames[key.tag]}, so its name is ${childName(name, field)}.`;
        this.#notes.push({ kind: 'decision', line: key.line, message });
      }
      this.#attachComments(childName(name, field));
      const value = this.#readNode(childName(name, field));
      if (isSet) map.fields.set(`[${map.fields.size}]`, key);
      else map.fields.set(field, value);
    }
    return map;
  }

  /** The map's own keys win, and then the first merged map that has the key. */
  #merge({ fields }: CollectionNode, merged: YamlNode): void {
    for (const source of merged.kind === 'list' ? merged.fields.values() : [merged]) {
      if (source.kind !== 'map') return this.#fail('<< must be followed by a mapping or a list of mappings.');
      for (const [field, value] of source.fields) if (!fields.has(field)) fields.set(field, value);
    }
  }

  /** Whether the current collection has another entry. Consumes its end. */
  #hasMore(): boolean {
    if (this.events[this.#nextEventIndex]?.type !== EVENT_ID.POP) return true;
    this.#nextEventIndex++;
    return false;
  }

  /** Moves past a scalar, collects the comments before it, and returns its first line. */
  #advance(start: number, end: number): number {
    const gap = this.text.slice(this.#offset, start);
    const startsLine = this.#offset === 0 || this.text[this.#offset - 1] === '\n';
    for (const { 0: comment, index } of gap.matchAll(/#.*/g)) {
      const endsLastLine = !startsLine && !gap.slice(0, index).includes('\n') && this.#lastName !== undefined;
      (endsLastLine ? this.#commentsOf(this.#lastName ?? '') : this.#pendingComments).push(comment.trimEnd());
    }
    const line = this.#line + countLineBreaks(gap);
    this.#line = line + countLineBreaks(this.text.slice(start, end));
    this.#offset = end;
    return line;
  }

  #attachComments(name: string): void {
    this.#lastName = name;
    if (this.#pendingComments.length > 0) this.#commentsOf(name).push(...this.#pendingComments.splice(0));
  }

  #commentsOf(name: string): string[] {
    const comments = this.#comments.get(name) ?? [];
    this.#comments.set(name, comments);
    return comments;
  }

  #rejectTag(offset: number): never {
    const line = countLineBreaks(this.text.slice(0, offset)) + 1;
    throw new FormatError(
      'This tag is not supported, or does not fit its value. Quote a value that starts with !.',
      line,
    );
  }

  #fail(message: string): never {
    throw new FormatError(message, this.#line);
  }
}

const printed = (value: JsonValue): string => (typeof value === 'string' ? value : jsonText(value));

const countLineBreaks = (text: string): number => text.split('\n').length - 1;
