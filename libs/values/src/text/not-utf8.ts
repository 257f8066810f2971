/**
 * Describes bytes that are not UTF-8: their probable encoding, the first invalid byte, and what to do. Some editors and
 * PowerShell save in other encodings.
 */
export function describeNotUtf8(bytes: Uint8Array, firstLine = 1, source: 'body' | 'file' = 'body'): string {
  if (bytes[0] === 0x1f && bytes[1] === 0x8b)
    return `The ${source} is compressed with gzip: add the header "Content-Encoding: gzip".`;
  const offset = firstInvalidByte(bytes);
  let [line, lineStart] = [firstLine, 0];
  for (let end = bytes.indexOf(lineFeed); end >= 0 && end < offset; end = bytes.indexOf(lineFeed, lineStart)) {
    line++;
    lineStart = end + 1;
  }
  const wideEncoding = wideEncodingOf(bytes);
  if (wideEncoding) return `The ${source} is ${wideEncoding}, at least from line ${line} on. Save the file as UTF-8.`;
  const invalidByte = `0x${(bytes[offset] ?? 0).toString(16).padStart(2, '0').toUpperCase()}`;
  const position = `line ${line}, byte ${offset - lineStart + 1} (offset ${offset})`;
  return `The ${source} is not UTF-8: found ${invalidByte} at ${position}. Save the file as UTF-8.`;
}

const lineFeed = 0x0a;
const [quote, colon] = [0x22, 0x3a];
/**
 * Byte-order marks, and character sequences that are common in JSON. The UTF-32 marks contain the UTF-16 ones, so
 * UTF-32 is checked first.
 */
const utf32Signatures = [
  [0xff, 0xfe, 0, 0],
  [0, 0, 0xfe, 0xff],
  [quote, 0, 0, 0, colon, 0, 0, 0],
  [0, 0, 0, quote, 0, 0, 0, colon],
];
const utf16Signatures = [
  [0xff, 0xfe],
  [0xfe, 0xff],
  [quote, 0, colon, 0],
  [0, quote, 0, colon],
];

/**
 * In mostly ASCII text, one byte in two (UTF-16) or three in four (UTF-32) are zero. JSON has no other reason to
 * contain zero bytes.
 */
function wideEncodingOf(bytes: Uint8Array): string | undefined {
  const containsSignature = (signature: readonly number[]): boolean =>
    bytes.some(
      (byte, offset) => byte === signature[0] && signature.every((each, distance) => bytes[offset + distance] === each),
    );
  if (!bytes.includes(0)) return undefined;
  if (utf32Signatures.some(containsSignature)) return 'UTF-32';
  return utf16Signatures.some(containsSignature) ? 'UTF-16' : undefined;
}

/**
 * For each range of lead bytes: the sequence length and the valid range of the second byte (RFC 3629 section 4). Later
 * bytes are 0x80 to 0xbf.
 */
const sequences: readonly (readonly [from: number, to: number, length: number, low: number, high: number])[] = [
  [0x00, 0x7f, 1, 0, 0],
  [0xc2, 0xdf, 2, 0x80, 0xbf],
  [0xe0, 0xe0, 3, 0xa0, 0xbf],
  [0xe1, 0xec, 3, 0x80, 0xbf],
  [0xed, 0xed, 3, 0x80, 0x9f],
  [0xee, 0xef, 3, 0x80, 0xbf],
  [0xf0, 0xf0, 4, 0x90, 0xbf],
  [0xf1, 0xf3, 4, 0x80, 0xbf],
  [0xf4, 0xf4, 4, 0x80, 0x8f],
];

export function firstInvalidByte(bytes: Uint8Array): number {
  for (let offset = 0; offset < bytes.length;) {
    const first = bytes[offset] ?? 0;
    const [, , length, low, high] = sequences.find(([from, to]) => first >= from && first <= to) ?? [0, 0, 0, 0, 0];
    const isValid = bytes
      .subarray(offset + 1, offset + length)
      .every((byte, position) => (position === 0 ? byte >= low && byte <= high : byte >= 0x80 && byte <= 0xbf));
    if (length === 0 || offset + length > bytes.length || !isValid) return offset;
    offset += length;
  }
  return bytes.length;
}
