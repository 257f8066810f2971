import {
  type AliasEvent,
  type Event,
  EVENT_ID,
  getScalarValue,
  type MappingEvent,
  parseEvents,
  SCALAR_STYLE,
  type ScalarEvent,
  type SequenceEvent,
  YAMLException,
} from 'js-yaml';
import { maxFileDepth, tooDeepMessage } from '../formats/file-limits';
import { jsonText } from '../json/json-text';
import { isJsonArray, isJsonObject, type JsonObject, type JsonValue, setOwnField } from '../json/json-value';
import { yamlErrorAt, toYamlError } from './explain-error';
import { indentFlows } from './indent-flows';
import { AmbiguousScalar, keyOfPlain, valueOfPlain, valueOfTagged } from './plain-scalar';
import { depthOptions } from './yaml-events';
import { YamlSyntaxError } from './yaml-syntax-error';

/** The value that an alias refers to. */
export interface Anchor {
  readonly value: JsonValue;
  /** The value's approximate JSON length with all aliases expanded. */
  readonly size: number;
  /** The value's nesting depth. */
  readonly depth: number;
}

/** The anchors defined earlier in the same file, by name. An anchor that was too large to keep maps to undefined. */
export type EarlierAnchors = ReadonlyMap<string, Anchor | undefined>;

export interface YamlText {
  readonly value: JsonValue;
  /** The anchors defined in this text, by name. */
  readonly anchors: ReadonlyMap<string, Anchor>;
}

/** The maximum size of a value with all aliases expanded. A few nested aliases could otherwise exhaust memory. */
const maxExpandedLength = 16 * 1024 ** 2;

/**
 * Parses one value. Numbers keep their notation. Supports comments, anchors and merges (`<<`); an alias can also refer
 * to one of `earlierAnchors`. Throws `YamlSyntaxError` for invalid YAML, for anything that JSON cannot represent, and
 * for anything that other YAML parsers read differently.
 */
export function readYaml(text: string, earlierAnchors: EarlierAnchors = new Map()): YamlText {
  try {
    return new YamlReader(text, earlierAnchors).read();
  } catch (error) {
    if (!(error instanceof YAMLException) || error.reason !== 'deficient indentation') throw toYamlError(error, text);
  }
  // js-yaml rejects some indentation that most parsers accept. Retry with that corrected, and report original columns.
  const { indented, addedSpacesByLine } = indentFlows(text);
  try {
    return new YamlReader(indented, earlierAnchors).read();
  } catch (error) {
    const yamlError = toYamlError(error, indented);
    if (!(yamlError instanceof YamlSyntaxError)) throw yamlError;
    const column = Math.max(1, yamlError.column - (addedSpacesByLine.get(yamlError.line) ?? 0));
    throw new YamlSyntaxError(yamlError.message, yamlError.line, column);
  }
}

export const secondDocumentMessage = 'Another document starts here, but only one is allowed';
export const unsupportedTagMessage = 'is not supported in a config';

/**
 * Returns the source of a valid document's only value if that is a string without quotes, tag or block indicator.
 * Almost any text parses this way, with its lines folded into one.
 */
export function plainScalarSource(text: string): string | undefined {
  const [, first] = parseEvents(text, depthOptions);
  if (first?.type !== EVENT_ID.SCALAR || first.style !== SCALAR_STYLE.PLAIN || first.tagStart >= 0) return undefined;
  return text.slice(first.valueStart, first.valueEnd);
}

const isEmptyNode = (event: Event | undefined): boolean =>
  event?.type === EVENT_ID.SCALAR && event.valueStart < 0 && event.tagStart < 0;

/** Some parsers find no document after a leading end marker. */
const leadingEndMarker = /^(?:[ \t]*(?:#.*)?(?:\r\n|\n|\r))*\.\.\.(?=\s|$)/;
/** Characters that are line breaks in YAML 1.1 but not in 1.2. */
const yaml11LineBreak = /[\u0085\u2028\u2029]/;

/** The header of a block scalar with an explicit indentation, such as `|2`, at the end of a text. */
const indentedBlockHeader = /[|>][-+]?\d[-+]?[ \t]*(?:#.*)?[\r\n]+$/;

/**
 * Builds a JSON value from the events of the YAML parser. A document, a sequence and a mapping each have one event at
 * their start, then the events of their content, and a `POP` event at their end. An event's offsets, such as
 * `tagStart` and `anchorStart`, are negative if the node lacks that part.
 */
class YamlReader {
  readonly #events: readonly Event[];
  /** An anchor maps to undefined while its value is being read. */
  readonly #anchors = new Map<string, Anchor | undefined>();
  #nextEventIndex = 0;
  /** The offset of the last node that has a position. */
  #offset = 0;
  /** The approximate JSON length of everything read so far, with aliases expanded. */
  #expandedLength = 0;
  #maxDepthSeen = 0;

  constructor(
    private readonly text: string,
    private readonly earlierAnchors: EarlierAnchors,
  ) {
    const { index, 0: found = '' } = yaml11LineBreak.exec(text) ?? {};
    if (index !== undefined) {
      const escape = `\\u${found.charCodeAt(0).toString(16).padStart(4, '0')}`;
      throw yamlErrorAt(
        text,
        index,
        `Some YAML parsers treat this character as a line break: write "${escape}" in double quotes`,
      );
    }
    this.#events = parseEvents(text, depthOptions);
  }

  read(): YamlText {
    if (leadingEndMarker.test(this.text))
      this.#fail('A document end marker comes before any content: remove this line', 0);
    const [, first] = this.#events;
    if (!first || isEmptyNode(first))
      throw yamlErrorAt(this.text, 0, 'The document is empty: write null if that is intended');
    if (first.type === EVENT_ID.SCALAR && indentedBlockHeader.test(this.text.slice(0, first.valueStart)))
      this.#fail(
        'YAML parsers disagree about the indentation of this string: put it in double quotes',
        first.valueStart,
      );
    this.#nextEventIndex = 1;
    const value = this.#readNode(1);
    const hasMoreEvents = this.#events.length > this.#nextEventIndex + 1;
    if (hasMoreEvents && !this.#isLastDocumentEmpty()) this.#rejectSecondDocument();
    return { value, anchors: this.#anchors as ReadonlyMap<string, Anchor> };
  }

  /** Whether the only other document is a final `---` without content, which many generators write. */
  #isLastDocumentEmpty(): boolean {
    // The events are: the first document's end, the second one's start, its content and its end.
    const [, , content, , ...others] = this.#events.slice(this.#nextEventIndex);
    return others.length === 0 && isEmptyNode(content);
  }

  #rejectSecondDocument(): never {
    const markers = [...this.text.matchAll(/^(?:---|\.\.\.)(?=\s|$)/gm)].filter(({ index }) => index >= this.#offset);
    this.#offset = (markers.find(([marker]) => marker === '---') ?? markers[0])?.index ?? this.#offset;
    return this.#fail(secondDocumentMessage);
  }

  /** `level` is the nesting depth that the value has if it is a container. */
  #readNode(level: number): JsonValue {
    const event = this.#events[this.#nextEventIndex++];
    if (event?.type === EVENT_ID.ALIAS) return this.#readAlias(event, level);
    if (event?.type !== EVENT_ID.SCALAR && event?.type !== EVENT_ID.SEQUENCE && event?.type !== EVENT_ID.MAPPING)
      throw new Error('expected a value event');
    if (event.anchorStart < 0) return this.#readValue(event, level);
    const name = this.text.slice(event.anchorStart, event.anchorEnd);
    // Measure the anchored value on its own, because each alias adds its size and depth again.
    const [lengthBefore, maxDepthBefore] = [this.#expandedLength, this.#maxDepthSeen];
    this.#maxDepthSeen = level - 1;
    this.#anchors.set(name, undefined);
    const value = this.#readValue(event, level);
    this.#anchors.set(name, {
      value,
      size: this.#expandedLength - lengthBefore,
      depth: this.#maxDepthSeen - level + 1,
    });
    this.#maxDepthSeen = Math.max(this.#maxDepthSeen, maxDepthBefore);
    return value;
  }

  #readAlias({ anchorStart, anchorEnd }: AliasEvent, level: number): JsonValue {
    this.#offset = anchorStart - 1;
    const name = this.text.slice(anchorStart, anchorEnd);
    const anchor = this.#anchors.has(name) ? this.#anchors.get(name) : this.earlierAnchors.get(name);
    if (!anchor) return this.#rejectAlias(name);
    this.#expandedLength += anchor.size;
    this.#maxDepthSeen = Math.max(this.#maxDepthSeen, level - 1 + anchor.depth);
    if (this.#expandedLength > maxExpandedLength)
      this.#fail(`With its aliases expanded, the value is longer than ${maxExpandedLength} characters`);
    if (this.#maxDepthSeen > maxFileDepth) this.#fail('With its aliases expanded, the value is nested too deeply');
    return anchor.value;
  }

  #rejectAlias(name: string): never {
    if (this.#anchors.has(name)) return this.#fail('An alias cannot be inside its own anchor');
    if (!this.earlierAnchors.has(name)) return this.#fail(`The anchor &${name} is not defined above`);
    return this.#fail(`The anchors above are too large to keep &${name}: write its value here`);
  }

  #readValue(event: ScalarEvent | SequenceEvent | MappingEvent, level: number): JsonValue {
    if (event.type === EVENT_ID.SCALAR) return this.#readScalar(event, valueOfPlain);
    this.#offset = event.start;
    if (level > maxFileDepth) this.#fail(tooDeepMessage);
    this.#expandedLength += 2;
    this.#maxDepthSeen = Math.max(this.#maxDepthSeen, level);
    const isSequence = event.type === EVENT_ID.SEQUENCE;
    if (event.tagStart >= 0 && !['', isSequence ? 'seq' : 'map'].includes(this.#tagOf(event))) this.#rejectTag(event);
    return isSequence ? this.#readSequence(level) : this.#readMapping(level);
  }

  #readSequence(level: number): readonly JsonValue[] {
    const items: JsonValue[] = [];
    while (this.#events[this.#nextEventIndex]?.type !== EVENT_ID.POP) {
      this.#expandedLength++;
      items.push(this.#readNode(level + 1));
    }
    this.#nextEventIndex++;
    return items;
  }

  #readMapping(level: number): JsonObject {
    const object: Record<string, JsonValue> = {};
    /** Keys set only by a merge. The mapping's own keys override them. */
    let merged: Map<string, JsonValue> | undefined;
    while (this.#events[this.#nextEventIndex]?.type !== EVENT_ID.POP) {
      const name = this.#readKey(level);
      if (name === undefined) {
        merged ??= new Map();
        this.#readMerge(object, merged, level);
        continue;
      }
      if (Object.hasOwn(object, name) && !merged?.delete(name)) this.#fail('Duplicate key in this mapping');
      this.#expandedLength += name.length + 4;
      setOwnField(object, name, this.#readNode(level + 1));
    }
    this.#nextEventIndex++;
    return object;
  }

  /** Reads a key. Returns undefined for `<<`. */
  #readKey(level: number): string | undefined {
    const event = this.#events[this.#nextEventIndex];
    if (event?.type === EVENT_ID.SCALAR) {
      this.#nextEventIndex++;
      const isPlain = event.style === SCALAR_STYLE.PLAIN && event.tagStart < 0;
      const isMergeKey =
        isPlain && event.valueEnd - event.valueStart === 2 && this.text.startsWith('<<', event.valueStart);
      if (isMergeKey) {
        this.#offset = event.valueStart;
        return undefined;
      }
      const name = String(this.#readScalar(event, keyOfPlain));
      if (event.anchorStart >= 0) {
        const value = isPlain ? this.#readScalar(event, valueOfPlain) : name;
        this.#anchors.set(this.text.slice(event.anchorStart, event.anchorEnd), { value, size: name.length, depth: 0 });
      }
      return name;
    }
    const name = this.#readNode(level + 1);
    if (isJsonArray(name) || isJsonObject(name)) return this.#fail('A key must be a scalar');
    return typeof name === 'string' ? name : jsonText(name);
  }

  #readMerge(object: Record<string, JsonValue>, merged: Map<string, JsonValue>, level: number): void {
    const offset = this.#offset;
    const source = this.#readNode(level + 1);
    const sources = isJsonArray(source) ? source : [source];
    const mergedValues = new Map<string, JsonValue>();
    for (const each of sources) {
      if (!isJsonObject(each)) return this.#fail('<< must be followed by a mapping or a list of mappings', offset);
      for (const name of Object.keys(each)) if (!mergedValues.has(name)) mergedValues.set(name, each[name] ?? null);
    }
    for (const [name, value] of mergedValues) {
      const earlierValue = merged.get(name);
      if (earlierValue !== undefined && jsonText(earlierValue) !== jsonText(value))
        this.#fail(
          `YAML parsers disagree about which of two << keys applies to ${jsonText(name)}: use one << with a list`,
          offset,
        );
      if (Object.hasOwn(object, name)) continue;
      setOwnField(object, name, value);
      merged.set(name, value);
    }
  }

  #readScalar(event: ScalarEvent, resolvePlain: (source: string) => JsonValue): JsonValue {
    if (event.valueStart >= 0) this.#offset = event.valueStart;
    const source = event.valueStart < 0 ? '' : getScalarValue(this.text, event);
    this.#expandedLength += source.length + 2;
    try {
      if (event.tagStart >= 0) {
        const tag = this.#tagOf(event);
        // `! 12` is a string in some parsers and a number in others.
        const isAmbiguous = tag === '' && event.style === SCALAR_STYLE.PLAIN && valueOfPlain(source) !== source;
        const value = isAmbiguous ? undefined : valueOfTagged(tag, source);
        return value === undefined ? this.#rejectTag(event) : value;
      }
      return event.style === SCALAR_STYLE.PLAIN ? resolvePlain(source) : source;
    } catch (error) {
      if (error instanceof AmbiguousScalar) return this.#fail(error.message);
      throw error;
    }
  }

  /** Returns `str` for `!!str`, an empty string for `!`, and any other tag as written. */
  #tagOf({ tagStart, tagEnd }: ScalarEvent | SequenceEvent | MappingEvent): string {
    const tag = this.text.slice(tagStart, tagEnd);
    const [, short, long] = /^!(?:!(\w+)|<tag:yaml\.org,2002:(\w+)>)?$/.exec(tag) ?? [undefined, tag];
    return short ?? long ?? '';
  }

  #rejectTag({ tagStart, tagEnd }: ScalarEvent | SequenceEvent | MappingEvent): never {
    const tag = this.text.slice(tagStart, tagEnd);
    const remedy = tag === '!!binary' ? 'remove it to store the Base64 as a string' : 'write the value itself';
    return this.#fail(`The tag ${tag} ${unsupportedTagMessage}: ${remedy}`, tagStart);
  }

  #fail(message: string, offset = this.#offset): never {
    throw yamlErrorAt(this.text, offset, message);
  }
}
