import { firstInvalidByte } from '../text/not-utf8';
import { FileFormatError } from './file-format-error';

/** Node and browsers both have this class, but this library is compiled without the types of either. */
declare const TextDecoder: new (
  encoding: string,
  options: { readonly fatal: boolean; readonly ignoreBOM?: boolean },
) => { decode(bytes: Uint8Array): string };

const base64Advice = 'To store the bytes unchanged, encode them as Base64 first.';

/** Decodes UTF-8 so that encoding the result gives the same bytes: a byte-order mark and all line endings are kept. */
export function decodeText(bytes: Uint8Array): string {
  const wideEncoding = wideEncodingOf(bytes);
  if (wideEncoding)
    throw new FileFormatError(`The file is ${wideEncoding}, but text must be UTF-8. Save it as UTF-8. ${base64Advice}`);
  if (bytes.includes(0))
    throw new FileFormatError(`The file is not text, because it contains a NUL byte. ${base64Advice}`);
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    const offset = firstInvalidByte(bytes);
    const byte = (bytes[offset] ?? 0).toString(16).toUpperCase();
    throw new FileFormatError(
      `The file is not UTF-8 text: found the byte 0x${byte}. If it is text, save it as UTF-8. ${base64Advice}`,
      bytes.subarray(0, offset).filter((each) => each === 0x0a).length + 1,
    );
  }
}

/**
 * Decodes a .properties file as Java's resource bundles do: as UTF-8 if it is valid, and otherwise as ISO-8859-1. A
 * byte-order mark, which may also announce UTF-16, is removed.
 */
export function decodeProperties(bytes: Uint8Array): string {
  // TextDecoder's "iso-8859-1" is really Windows-1252.
  if (isLatin1(bytes)) return Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
  if (wideEncodingOf(bytes) !== 'UTF-16') return decodeText(bytes).replace(/^\ufeff/, '');
  try {
    return new TextDecoder(bytes[0] === 0xff ? 'utf-16le' : 'utf-16be', { fatal: true }).decode(bytes);
  } catch {
    throw new FileFormatError('The file looks like UTF-16 but is not valid in that encoding. Save it as UTF-8.');
  }
}

/** Whether the bytes are not UTF-8, and nothing rules out ISO-8859-1: they have no byte-order mark and no NUL. */
export function isLatin1(bytes: Uint8Array): boolean {
  if (bytes.includes(0) || wideEncodingOf(bytes) || startsWith(bytes, [0xef, 0xbb, 0xbf])) return false;
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return false;
  } catch {
    return true;
  }
}

const startsWith = (bytes: Uint8Array, prefix: readonly number[]): boolean =>
  prefix.every((byte, offset) => bytes[offset] === byte);

function wideEncodingOf(bytes: Uint8Array): 'UTF-16' | 'UTF-32' | undefined {
  if (startsWith(bytes, [0xff, 0xfe, 0, 0]) || startsWith(bytes, [0, 0, 0xfe, 0xff])) return 'UTF-32';
  return startsWith(bytes, [0xff, 0xfe]) || startsWith(bytes, [0xfe, 0xff]) ? 'UTF-16' : undefined;
}
