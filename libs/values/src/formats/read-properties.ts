/// <reference lib="es2024.string" />
import { type JsonObject, setOwnField } from '../json/json-value';
import { describeMavenPlaceholder, findMavenPlaceholder } from '../text/maven-placeholder';
import { shorten } from '../text/shorten';
import { specialSpaceInName } from '../text/special-spaces';
import { FileFormatError, type FileWarning } from './file-format-error';
import { rejectProfileDocuments } from './profile-documents';

/** One property, which may continue over several lines. */
export interface PropertyEntry {
  readonly name: string;
  readonly value: string;
  /** The first line, one-based. */
  readonly line: number;
  /** `start` and `end` delimit the entry's lines, including the last line break. */
  readonly start: number;
  readonly end: number;
  /** The indentation, name and separator as written. Undefined unless the first line has a separator. */
  readonly prefix: string | undefined;
  /** Whether the text ends in a backslash, so that an appended line would continue this entry. */
  readonly isOpen: boolean;
}

/** Reads properties with their names as written. All values are strings. As in Java, the last duplicate wins. */
export function readProperties(text: string): { readonly value: JsonObject; readonly warnings: FileWarning[] } {
  const values: Record<string, string> = {};
  const lineByName = new Map<string, number>();
  const warnings: FileWarning[] = [];
  const entries = parseProperties(text);
  rejectProfileDocuments(text, entries);
  for (const { name, value, line } of entries) {
    const earlierLine = lineByName.get(name);
    if (earlierLine !== undefined)
      warnings.push({ line, message: `${shorten(name)} is also set on line ${earlierLine}. The last value is used.` });
    const space = specialSpaceInName(name);
    if (space !== undefined)
      warnings.push({ line, message: `The special space ${space} is part of the name. Use a regular space.` });
    const placeholder = findMavenPlaceholder(value);
    if (placeholder !== undefined) warnings.push({ line, message: `${describeMavenPlaceholder(placeholder)}.` });
    lineByName.set(name, line);
    setOwnField(values, name, value);
  }
  return { value: values, warnings };
}

/** Splits text into entries by the rules of `java.util.Properties.load`. */
export function parseProperties(text: string): readonly PropertyEntry[] {
  const entries: PropertyEntry[] = [];
  let open: { source: string; line: number; start: number; indent: string; firstLength: number } | undefined;
  let line = 0;
  for (const { 0: whole, 1: indent = '', 2: content = '', index } of text.matchAll(physicalLine)) {
    line++;
    // Java also recognizes a comment after a line that consists only of a backslash.
    if (!open?.source && /^(?:[#!]|$)/.test(content)) {
      open = undefined;
      continue;
    }
    const isContinued = endsInEscape(content);
    const part = isContinued ? content.slice(0, -1) : content;
    open ??= { source: '', line, start: index, indent, firstLength: part.length };
    open.source += part;
    const end = index + whole.length;
    // For a last line with only a backslash, Java adds an empty name or nothing, depending on the line ending.
    if (isContinued && (end < text.length || open.source === '')) continue;
    const { nameEnd, valueStart } = splitEntry(open.source);
    const hasPrefix = nameEnd < valueStart && valueStart <= open.firstLength;
    entries.push({
      name: unescape(open.source.slice(0, nameEnd), open.line),
      value: unescape(open.source.slice(valueStart), open.line),
      line: open.line,
      start: open.start,
      end,
      prefix: hasPrefix ? open.indent + open.source.slice(0, valueStart) : undefined,
      isOpen: isContinued,
    });
    open = undefined;
  }
  return entries;
}

const physicalLine = /([ \t\f]*)([^\r\n]*)(?:\r\n?|\n|$)/g;

function endsInEscape(content: string): boolean {
  let count = 0;
  while (content[content.length - 1 - count] === '\\') count++;
  return count % 2 === 1;
}

function splitEntry(source: string): { readonly nameEnd: number; readonly valueStart: number } {
  let nameEnd = 0;
  while (nameEnd < source.length && !'=: \t\f'.includes(source.charAt(nameEnd)))
    nameEnd += source[nameEnd] === '\\' ? 2 : 1;
  const [separator = ''] = /^[ \t\f]*[=:]?[ \t\f]*/.exec(source.slice(nameEnd)) ?? [];
  return { nameEnd, valueStart: nameEnd + separator.length };
}

const escapedControls: Readonly<Record<string, string>> = { t: '\t', n: '\n', r: '\r', f: '\f' };

function unescape(source: string, line: number): string {
  const text = source.replace(/\\(u[\da-fA-F]{4}|[^])/g, (_, escape: string) => {
    if (escape === 'u')
      throw new FileFormatError('\\u must be followed by four hexadecimal digits. For a backslash, write \\\\.', line);
    return escape.length > 1 ? String.fromCharCode(parseInt(escape.slice(1), 16)) : (escapedControls[escape] ?? escape);
  });
  if (!text.isWellFormed())
    throw new FileFormatError('A \\u escape is half of a surrogate pair. Add the other half, or remove it.', line);
  return text;
}
