import { lineEdits, splitLines } from '@config-guardian/values';
import { decodeDocument, type DecodedText } from '@config-guardian/values/formats';
import { withFormatErrors } from './file-format';

/** A file's text with its encoding, byte-order mark and line endings, so that it can be written back the same way. */
export interface FileText extends DecodedText {
  /** Normalized to `\n` line endings, without a byte-order mark. */
  readonly text: string;
  /** The same text with the file's own line endings. */
  readonly original: string;
  readonly lineBreak: '\n' | '\r\n' | '\r';
}

const bom = '\ufeff';

/** Throws `FormatError`. */
export function decodeFile(bytes: Buffer, decode = decodeDocument): FileText {
  const { text: original, encoding, hasBom } = withFormatErrors(() => decode(bytes));
  const [lineBreak = '\n'] = /\r\n|\n|\r/.exec(original) ?? [];
  const text = original.replace(/\r\n?/g, '\n');
  return { text, original, encoding, hasBom, lineBreak: lineBreak as FileText['lineBreak'] };
}

export function encodeFile(text: string, { encoding, hasBom, lineBreak }: FileText): Buffer {
  const content = (hasBom ? bom : '') + (lineBreak === '\n' ? text : text.replaceAll('\n', lineBreak));
  if (encoding === 'utf-8' || encoding === 'latin1') return Buffer.from(content, encoding);
  const bytes = Buffer.from(content, 'utf16le');
  return encoding === 'utf-16le' ? bytes : bytes.swap16();
}

/** Encodes an edit of a file. In a file with mixed line endings, each unchanged line keeps its own. */
export function encodeEdit(edited: string, file: FileText, bytes: Buffer): Buffer {
  if (encodeFile(file.text, file).equals(bytes)) return encodeFile(edited, file);
  const lineBreaks = file.original.match(/\r\n?|\n/g) ?? [];
  const [oldLines, newLines] = [splitLines(file.text), splitLines(edited)];
  const lines: string[] = [];
  const copyUpTo = (newEnd: number, lineBreakOf: (newIndex: number) => string | undefined): void => {
    for (const line of newLines.slice(lines.length, newEnd))
      lines.push(line.replace('\n', lineBreakOf(lines.length) ?? file.lineBreak));
  };
  for (const { start, newStart, newEnd } of lineEdits(oldLines, newLines)) {
    copyUpTo(newStart, (newIndex) => lineBreaks[newIndex + start - newStart]);
    copyUpTo(newEnd, () => lineBreaks[start]);
  }
  copyUpTo(newLines.length, (newIndex) => lineBreaks[newIndex + oldLines.length - newLines.length]);
  // A line that ends in \r must not merge with an empty line that ends in \n.
  const text = lines.map((line, index) => (line === '\n' && lines[index - 1]?.endsWith('\r') ? '\r\n' : line)).join('');
  return encodeFile(text, { ...file, lineBreak: '\n' });
}
