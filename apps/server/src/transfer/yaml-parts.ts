import { canonicalText, isJsonObject, parseStored } from '@config-guardian/values';
import { reject } from '../common/problems/rejected';
import type { FilePart } from './file-part';
import { mostCharacters, sections } from './file-part';
import { YamlAnchors } from './yaml-anchors';
import type { YamlThread } from './yaml-thread';

/** Lines that form a complete YAML mapping: a top-level field, or one entry of a section. */
interface Mapping {
  readonly section: string | null;
  readonly line: number;
  text: string;
}

const lostBreaks = ' (the file has only one line: curl -d strips line breaks, so use --data-binary)';
/**
 * The batch size for the worker. The results of larger batches would be promoted to V8's old generation, which is
 * rarely collected.
 */
const charactersAtOnce = 64 * 1024;

/**
 * Splits streaming YAML into its parts, based on indentation. Rejects with `malformed-file` and the line of the error.
 */
export async function* yamlParts(chunks: AsyncIterable<string>, thread: YamlThread): AsyncGenerator<FilePart, void> {
  const anchors = new YamlAnchors();
  const file = { lines: 0 };
  let [waiting, characters] = [[] as Mapping[], 0];
  async function* read(): AsyncGenerator<FilePart, void> {
    const texts = waiting.map(({ text }) => text);
    const found = await thread.read(texts, anchors.in(texts), anchors.left);
    for (const [place, mapping] of found.entries()) {
      const { section, line } = waiting[place] as Mapping;
      if ('says' in mapping)
        refuse(`${mapping.says}${file.lines === 1 ? lostBreaks : ''}`, line + mapping.line - 1, mapping.column);
      for (const [name, value] of mapping.members) yield* partsOf(section, name, value, line);
      anchors.add(mapping.anchors);
    }
    [waiting, characters] = [[], 0];
  }
  for await (const mapping of mappingsOf(linesOf(chunks, file), file)) {
    waiting.push(mapping);
    characters += mapping.text.length;
    if (characters >= charactersAtOnce) yield* read();
  }
  if (waiting.length > 0) yield* read();
}

/** A section can also be written inline, such as `configs: {}`. */
function* partsOf(section: string | null, name: string, text: string, line: number): Generator<FilePart, void> {
  const place = { line, column: 1, offset: 0 };
  const value = section === null && sections.has(name) ? parseStored(text) : null;
  if (isJsonObject(value))
    for (const own of Object.keys(value)) yield { path: [name, own], text: canonicalText(value[own] ?? null), place };
  else yield { path: section === null ? [name] : [section, name], text, place };
}

const anotherDocument = 'Only one YAML document is allowed, but another one starts';
const opensSection = /^(["']?)(schemas|configs)\1\s*:\s*(?:#.*)?$/;
const isMarker = /^(?:(?:---|\.\.\.)(?:\s+#.*)?|%\w+ .*)$/;
/**
 * Matches lines that continue the previous entry without further indentation: list items, the value of an explicit key,
 * and closing brackets.
 */
const goesOn = /^(?:[-:](?:\s|$)|[}\]])/;
/** A Git merge conflict marker at the start of a line. No valid YAML looks like this. */
const conflictMarker = /^(?:<{7}|={7}|>{7})(?: |$)/;

async function* mappingsOf(lines: AsyncIterable<string>, file: { lines: number }): AsyncGenerator<Mapping, void> {
  let mapping: Mapping | undefined;
  let section: string | null = null;
  let isOver = false;
  /** The indentation of the top-level fields and of the current section's entries. */
  let [outer, inner] = [undefined as number | undefined, undefined as number | undefined];
  for await (const text of lines) {
    const line = ++file.lines;
    const indent = text.search(/[^ ]/);
    const rest = text.trim();
    if (indent === 0 && conflictMarker.test(text))
      refuse('Unresolved merge conflict marker: keep the lines of one side', line);
    const isSilent = rest === '' || rest.startsWith('#');
    if (!isSilent && indent === 0 && isMarker.test(rest)) {
      if (outer !== undefined && !rest.startsWith('...')) refuse(anotherDocument, line);
      isOver ||= outer !== undefined;
      continue;
    }
    if (!isSilent && isOver) refuse(anotherDocument, line);
    if (!isSilent && (outer === undefined || (indent <= outer && !goesOn.test(rest)))) {
      if (/^ *\t/.test(text)) refuse('YAML must be indented with spaces, but found a tab', line);
      if (mapping) yield mapping;
      outer ??= indent;
      inner = undefined;
      section = opensSection.exec(rest)?.[2] ?? null;
      mapping = section === null ? { section, line, text: '' } : undefined;
    } else if (!isSilent && section !== null && (inner === undefined || (indent <= inner && !goesOn.test(rest)))) {
      if (mapping) yield mapping;
      inner ??= indent;
      mapping = { section, line, text: '' };
    }
    if (!mapping) continue;
    mapping.text += `${text}\n`;
    if (mapping.text.length > mostCharacters)
      refuse(`The entry is longer than ${mostCharacters} characters`, mapping.line);
  }
  if (mapping) yield mapping;
}

async function* linesOf(chunks: AsyncIterable<string>, file: { readonly lines: number }): AsyncGenerator<string, void> {
  let [begun, characters] = [[] as string[], 0];
  /** A trailing CR, whose LF may arrive in the next chunk. */
  let half = '';
  for await (const chunk of chunks) {
    const text = half + chunk;
    half = text.endsWith('\r') ? '\r' : '';
    const lines = text.slice(0, text.length - half.length).split(/\r\n|\n|\r/);
    const last = lines.pop() ?? '';
    for (const line of lines) {
      yield begun.join('') + line;
      [begun, characters] = [[], 0];
    }
    begun.push(last);
    characters += last.length;
    if (characters > mostCharacters) refuse(`The entry is longer than ${mostCharacters} characters`, file.lines + 1);
  }
  yield begun.join('');
  if (half !== '') yield '';
}

function refuse(says: string, line: number, column: number | null = null): never {
  const place = column === null ? `line ${line}` : `line ${line}, column ${column}`;
  return reject('malformed-file', `${says}, at ${place}.`);
}
