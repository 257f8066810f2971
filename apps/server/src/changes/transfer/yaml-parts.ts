// Splits a streaming YAML import file into parts: its top-level fields, and each entry of the sections `schemas` and
// `configs`. The file may not fit in memory, so `linesOf` cuts it into lines, `mappingsOf` groups the lines by
// indentation, and `yamlParts` has a worker thread parse the groups in batches. Errors are `malformed-file`.
import { canonicalText, isJsonObject, parseStored } from '@config-guardian/values';
import { reject } from '../../common/problems/rejected';
import { type FilePart, maxPartChars, sections } from './file-part';
import { readYamlMappings, type RetainedAnchor } from './yaml-jobs';

/** Limits the total size of anchored values, which are held in memory while the file is read. */
const maxAnchorChars = 16 * 1024 ** 2;

/** The anchors defined so far in a YAML file, which later entries may reference. */
class YamlAnchors {
  readonly #anchors = new Map<string, RetainedAnchor>();
  #characters = 0;

  get remainingChars(): number {
    return maxAnchorChars - this.#characters;
  }

  add(anchors: readonly RetainedAnchor[]): void {
    for (const anchor of anchors) {
      const [name, text] = anchor;
      const [, replacedText] = this.#anchors.get(name) ?? [];
      this.#characters += (text?.length ?? 0) - (replacedText?.length ?? 0);
      this.#anchors.set(name, anchor);
    }
  }

  /** Returns the anchors that these texts might reference. A plain string such as `a *b` also looks like an alias. */
  referencedBy(texts: readonly string[]): readonly RetainedAnchor[] {
    if (this.#anchors.size === 0) return [];
    const referenced = new Set<RetainedAnchor>();
    for (const text of texts)
      for (const [, name = ''] of text.matchAll(/\*([^\s,[\]{}]+)/g)) {
        const anchor = this.#anchors.get(name);
        if (anchor) referenced.add(anchor);
      }
    return [...referenced];
  }
}

/** Lines that form a complete YAML mapping: a top-level field, or one entry of a section. */
interface Mapping {
  /** `schemas` or `configs`, or null for a top-level field. */
  readonly section: string | null;
  readonly line: number;
  text: string;
}

/** The number of lines read so far, for error messages. */
type Progress = { lines: number };

const singleLineHint = ' (the file has only one line: curl -d strips line breaks, so use --data-binary)';
/** The batch size for the worker thread. Larger results would reach V8's old generation, which is rarely collected. */
const batchChars = 64 * 1024;

export async function* yamlParts(chunks: AsyncIterable<string>): AsyncGenerator<FilePart, void> {
  const anchors = new YamlAnchors();
  const progress = { lines: 0 };
  let [batch, characters] = [[] as Mapping[], 0];
  async function* parseBatch(): AsyncGenerator<FilePart, void> {
    const texts = batch.map(({ text }) => text);
    const parsed = await readYamlMappings({
      mappings: texts,
      anchors: anchors.referencedBy(texts),
      maxAnchorChars: anchors.remainingChars,
    });
    for (const [index, result] of parsed.entries()) {
      const { section, line } = batch[index] as Mapping;
      if ('message' in result) {
        const hint = progress.lines === 1 ? singleLineHint : '';
        rejectYaml(`${result.message}${hint}`, line + result.line - 1, result.column);
      }
      for (const [name, value] of result.entries) yield* partsOf(section, name, value, line);
      anchors.add(result.anchors);
    }
    [batch, characters] = [[], 0];
  }
  for await (const mapping of mappingsOf(linesOf(chunks, progress), progress)) {
    batch.push(mapping);
    characters += mapping.text.length;
    if (characters >= batchChars) yield* parseBatch();
  }
  if (batch.length > 0) yield* parseBatch();
}

/** A section can also be written inline, such as `configs: {}`. */
function* partsOf(section: string | null, name: string, text: string, line: number): Generator<FilePart, void> {
  const position = { line, column: 1, offset: 0 };
  const value = section === null && sections.has(name) ? parseStored(text) : null;
  if (isJsonObject(value))
    for (const entryName of Object.keys(value))
      yield { path: [name, entryName], text: canonicalText(value[entryName] ?? null), position };
  else yield { path: section === null ? [name] : [section, name], text, position };
}

const multipleDocumentsMessage = 'Only one YAML document is allowed, but another one starts';
const sectionHeader = /^(["']?)(schemas|configs)\1\s*:\s*(?:#.*)?$/;
const documentMarker = /^(?:(?:---|\.\.\.)(?:\s+#.*)?|%\w+ .*)$/;
/** Matches lines that continue an entry at its own indentation: list items, `: value` and closing brackets. */
const continuationLine = /^(?:[-:](?:\s|$)|[}\]])/;
/** A Git merge conflict marker at the start of a line. No valid YAML looks like this. */
const conflictMarker = /^(?:<{7}|={7}|>{7})(?: |$)/;

interface Line {
  /** A blank line may have a comment. A marker is `---`, `...` or a directive. */
  readonly kind: 'blank' | 'marker' | 'content';
  readonly indent: number;
  readonly trimmed: string;
}

function classifyLine(text: string, lineNumber: number): Line {
  const indent = text.search(/[^ ]/);
  const trimmed = text.trim();
  if (indent === 0 && conflictMarker.test(text))
    rejectYaml('Unresolved merge conflict marker: keep the lines of one side', lineNumber);
  if (trimmed === '' || trimmed.startsWith('#')) return { kind: 'blank', indent, trimmed };
  return { kind: indent === 0 && documentMarker.test(trimmed) ? 'marker' : 'content', indent, trimmed };
}

/** `entryIndent` is the indentation of the earlier entries on this level, and undefined if there are none. */
function startsEntry({ kind, indent, trimmed }: Line, entryIndent: number | undefined): boolean {
  if (kind !== 'content') return false;
  if (entryIndent === undefined) return true;
  return indent <= entryIndent && !continuationLine.test(trimmed);
}

/** Groups lines by indentation into mappings that can be parsed separately. A section's header line is dropped. */
async function* mappingsOf(lines: AsyncIterable<string>, progress: Progress): AsyncGenerator<Mapping, void> {
  let mapping: Mapping | undefined;
  let section: string | null = null;
  let isDocumentEnded = false;
  /** The indentation of the top-level fields and of the current section's entries. The first of each sets it. */
  let topLevelIndent: number | undefined;
  let entryIndent: number | undefined;
  for await (const text of lines) {
    const line = ++progress.lines;
    const classified = classifyLine(text, line);
    const { kind, indent, trimmed } = classified;
    if (kind === 'marker') {
      // Markers before the content are ignored. After it, only the end marker `...` is allowed.
      if (topLevelIndent === undefined) continue;
      if (!trimmed.startsWith('...')) rejectYaml(multipleDocumentsMessage, line);
      isDocumentEnded = true;
      continue;
    }
    if (kind === 'content' && isDocumentEnded) rejectYaml(multipleDocumentsMessage, line);

    if (startsEntry(classified, topLevelIndent)) {
      if (/^ *\t/.test(text)) rejectYaml('YAML must be indented with spaces, but found a tab', line);
      if (mapping) yield mapping;
      topLevelIndent ??= indent;
      entryIndent = undefined;
      section = sectionHeader.exec(trimmed)?.[2] ?? null;
      mapping = section === null ? { section, line, text: '' } : undefined;
    } else if (section !== null && startsEntry(classified, entryIndent)) {
      if (mapping) yield mapping;
      entryIndent ??= indent;
      mapping = { section, line, text: '' };
    }
    // No mapping is open before the first field, or between a section's header and its first entry.
    if (!mapping) continue;
    mapping.text += `${text}\n`;
    if (mapping.text.length > maxPartChars)
      rejectYaml(`The entry is longer than ${maxPartChars} characters`, mapping.line);
  }
  if (mapping) yield mapping;
}

async function* linesOf(chunks: AsyncIterable<string>, progress: Progress): AsyncGenerator<string, void> {
  let [partialLine, characters] = [[] as string[], 0];
  /** A trailing CR, whose LF may arrive in the next chunk. */
  let pendingCr = '';
  for await (const chunk of chunks) {
    const text = pendingCr + chunk;
    pendingCr = text.endsWith('\r') ? '\r' : '';
    const lines = text.slice(0, text.length - pendingCr.length).split(/\r\n|\n|\r/);
    const last = lines.pop() ?? '';
    for (const line of lines) {
      yield partialLine.join('') + line;
      [partialLine, characters] = [[], 0];
    }
    partialLine.push(last);
    characters += last.length;
    if (characters > maxPartChars)
      rejectYaml(`The entry is longer than ${maxPartChars} characters`, progress.lines + 1);
  }
  yield partialLine.join('');
  if (pendingCr !== '') yield '';
}

function rejectYaml(message: string, line: number, column: number | null = null): never {
  const location = column === null ? `line ${line}` : `line ${line}, column ${column}`;
  return reject('malformed-file', `${message}, at ${location}.`);
}
