import { getBOMEncoding, isomorphicDecode } from '@exodus/bytes/encoding-lite.js';
import { firstInvalidLine } from '../text/invalid-line';
import { FileFormatError } from './file-format-error';

/** Node and browsers both have this class, but this library is compiled without the types of either. */
declare const TextDecoder: new (
  encoding: string,
  options?: { readonly fatal: boolean; readonly ignoreBOM?: boolean },
) => { decode(bytes: Uint8Array): string };

export interface DecodedText {
  /** Without the byte-order mark. */
  readonly text: string;
  readonly encoding: 'utf-8' | 'utf-16le' | 'utf-16be' | 'latin1';
  readonly hasBom: boolean;
}

const advice = 'Save it as UTF-8. To store binary data, encode it as Base64 first.';

/** Decodes UTF-8, or the encoding that a byte-order mark names. */
export function decodeDocument(bytes: Uint8Array): DecodedText {
  const markedEncoding = getBOMEncoding(bytes);
  const encoding = markedEncoding ?? 'utf-8';
  return { text: decode(bytes, encoding, { keepsBom: false }), encoding, hasBom: markedEncoding !== null };
}

/** Decodes UTF-8 so that encoding the result gives the same bytes: a byte-order mark and all line endings are kept. */
export const decodeText = (bytes: Uint8Array): string => decode(bytes, 'utf-8', { keepsBom: true });

/** Decodes a .properties file as Java's resource bundles do: as UTF-8 if it is valid, and otherwise as ISO-8859-1. */
export const decodeProperties = (bytes: Uint8Array): DecodedText =>
  isLatin1(bytes)
    ? { text: rejectNul(isomorphicDecode(bytes)), encoding: 'latin1', hasBom: false }
    : decodeDocument(bytes);

/** Whether a .properties file is read as ISO-8859-1. */
export const isLatin1 = (bytes: Uint8Array): boolean =>
  getBOMEncoding(bytes) === null && tryDecode(bytes, 'utf-8', false) === undefined;

function decode(bytes: Uint8Array, encoding: string, { keepsBom }: { readonly keepsBom: boolean }): string {
  const text = tryDecode(bytes, encoding, keepsBom);
  if (text !== undefined) return rejectNul(text);
  const line = firstInvalidLine(new TextDecoder(encoding).decode(bytes));
  throw new FileFormatError(`The file is not valid ${encoding.toUpperCase()}. ${advice}`, line);
}

function tryDecode(bytes: Uint8Array, encoding: string, keepsBom: boolean): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true, ignoreBOM: keepsBom }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** UTF-32, and UTF-16 without a byte-order mark, can decode without an error, but only to text with NUL characters. */
function rejectNul(text: string): string {
  if (text.includes('\0')) throw new FileFormatError(`The file is not UTF-8 text: it contains NUL bytes. ${advice}`);
  return text;
}
