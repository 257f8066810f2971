// Reads a .properties file as Spring Boot does, which adds documents and `name[]=a,b` to Java's format.
import { isLatin1, parseProperties, type PropertyEntry } from '@config-guardian/values/formats';
import { FormatError, withFormatErrors } from '../../../files/file-format';
import type { ParsedFile, Property } from './properties';

const newDocument = () => ({ properties: new Map<string, Property>(), comments: new Map<string, string[]>() });

/** Throws `FormatError`. */
export function readPropertiesDocuments(bytes: Buffer): ParsedFile {
  if (bytes.includes(0))
    throw new FormatError('The file is UTF-16 or binary, but Spring reads it as ISO-8859-1. Save it in that encoding.');
  const text = bytes.toString('latin1');
  const notes: ParsedFile['notes'][number][] = [];
  const bomLength = text.startsWith('\xef\xbb\xbf') ? 3 : 0;
  if (bomLength > 0)
    notes.push({
      kind: 'warning',
      line: 1,
      message:
        'The file starts with a byte order mark (BOM), which Spring reads as part of a property name, so the first line ' +
        'has no effect. It was imported as Spring serves it. Save the file without the mark.',
    });
  const entries = withFormatErrors(() => parseProperties(text));
  const encoding = isLatin1(bytes) ? 'latin1' : 'utf8';
  const nonAscii = entries.find(({ start, end }) => /[\x80-\xff]/.test(text.slice(Math.max(start, bomLength), end)));
  if (nonAscii && encoding === 'utf8')
    notes.push({
      kind: 'warning',
      line: nonAscii.line,
      message:
        'The file is UTF-8, but Spring reads it as ISO-8859-1, so services get garbled non-ASCII characters. ' +
        'They were imported as Spring serves them.',
    });
  let document = newDocument();
  const documents = [document];
  let offset = 0;
  for (const entry of entries) {
    // Services never get the comments, so they are decoded as their author wrote them.
    const { comments, separator } = readGap(bytes.toString(encoding, offset, entry.start), entry.line);
    offset = entry.end;
    if (separator === 'valid' && document.properties.size > 0) documents.push((document = newDocument()));
    else if (typeof separator === 'number' && document.properties.size > 0)
      notes.push({
        kind: 'warning',
        line: separator,
        message: 'Spring does not start a new document here, because the separator is indented or next to a comment.',
      });
    for (const [name, value] of expandList(entry, text)) {
      const { line } = entry;
      const earlier = document.properties.get(name);
      if (earlier)
        notes.push({ kind: 'decision', line, message: `${name} is also set on line ${earlier.line}. This one wins.` });
      document.properties.set(name, { value, line });
      if (comments.length > 0) document.comments.set(name, comments.splice(0));
    }
  }
  return { documents, notes };
}

const splitLines = (text: string): string[] => text.split(/\r\n?|\n/);

/**
 * Reads the lines between two entries. `separator` is a line number if Spring ignores the separator on that line: it
 * must not directly follow a comment with the same prefix, and no comment may come between it and the next entry.
 */
function readGap(gap: string, nextLine: number): { comments: string[]; separator: 'valid' | number | undefined } {
  const lines = splitLines(gap).slice(0, -1);
  const comments: string[] = [];
  let separatorLine: number | undefined;
  let isValid = false;
  let commentPrefix = '';
  for (const [index, line] of lines.entries()) {
    const content = line.trim();
    if (/^[#!]---$/.test(content)) separatorLine = nextLine - lines.length + index;
    else if (content !== '') comments.push(`#${content.slice(1)}`);
    if (/^[#!]---\s*$/.test(line) && line.charAt(0) !== commentPrefix) isValid = true;
    else {
      commentPrefix = content.charAt(0);
      isValid &&= content === '';
    }
  }
  return { comments, separator: isValid ? 'valid' : separatorLine };
}

/** Stands for `\,` while a list is split. No character of ISO-8859-1 collides with it. */
const escapedComma = '\uffff';

function expandList(entry: PropertyEntry, text: string): readonly (readonly [name: string, value: string])[] {
  const name = entry.name.replace(/^[\0- ]+|[\0- ]+$/g, '');
  if (name === '') return [];
  if (!name.endsWith('[]')) return [[name, entry.value]];
  const source = text.slice(entry.start, entry.end).replace(/\\[^]/g, (pair) => (pair === '\\,' ? escapedComma : pair));
  return (parseProperties(source)[0]?.value ?? '')
    .replace(/,$/, '')
    .split(/,[ \t\f]*/)
    .map((item, index) => [`${name.slice(0, -2)}[${index}]`, item.replaceAll(escapedComma, ',')]);
}
