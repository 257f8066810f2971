import { describeNotUtf8 } from '@config-guardian/values';
import { FormatError } from './file-format';

/** A file's text with its encoding, byte-order mark and line endings, so that it can be written back the same way. */
export interface FileText {
  /** Normalized to `\n` line endings, without a byte-order mark. */
  readonly text: string;
  readonly encoding: 'utf-8' | 'utf-16le' | 'utf-16be' | 'latin1';
  readonly hasBom: boolean;
  readonly lineBreak: '\n' | '\r\n' | '\r';
}

const bom = '\ufeff';

export function decodeFile(bytes: Buffer, encoding = detectEncoding(bytes)): FileText {
  let decoded: string;
  try {
    decoded =
      encoding === 'latin1'
        ? bytes.toString(encoding)
        : new TextDecoder(encoding, { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    throw new FormatError(
      encoding === 'utf-8'
        ? describeNotUtf8(bytes).replace(/^The body/, 'The file')
        : `The file looks like ${encoding.toUpperCase()} but is not valid in that encoding. Save it as UTF-8.`,
    );
  }
  const hasBom = decoded.startsWith(bom);
  const text = (hasBom ? decoded.slice(1) : decoded).replace(/\r\n?/g, '\n');
  const [lineBreak = '\n'] = /\r\n|\n|\r/.exec(decoded) ?? [];
  return { text, encoding, hasBom, lineBreak: lineBreak as FileText['lineBreak'] };
}

export function encodeFile(text: string, { encoding, hasBom, lineBreak }: Omit<FileText, 'text'>): Buffer {
  const content = (hasBom ? bom : '') + (lineBreak === '\n' ? text : text.replaceAll('\n', lineBreak));
  if (encoding === 'utf-8' || encoding === 'latin1') return Buffer.from(content, encoding);
  const bytes = Buffer.from(content, 'utf16le');
  return encoding === 'utf-16le' ? bytes : bytes.swap16();
}

/** Detects UTF-16 by its byte-order mark, or by a zero byte in the first character. */
function detectEncoding([first, second]: Uint8Array): FileText['encoding'] {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le';
  return (first === 0xfe && second === 0xff) || (first === 0 && second !== undefined) ? 'utf-16be' : 'utf-8';
}
