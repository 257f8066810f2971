import { firstInvalidLine } from '@config-guardian/values';

/** Describes a body that a decoder has rejected. `bytes` may be a part of it that starts in `firstLine`. */
export function describeInvalidText(bytes: Uint8Array, encoding: string, firstLine = 1): string {
  if (bytes[0] === 0x1f && bytes[1] === 0x8b)
    return 'The body is compressed with gzip: add the header "Content-Encoding: gzip".';
  // A part may start in the middle of a valid character.
  const text = new TextDecoder(encoding).decode(bytes);
  const line = firstLine - 1 + firstInvalidLine(firstLine > 1 ? text.replace(/^\ufffd+/, '') : text);
  return `The body is not valid ${encoding.toUpperCase()} at line ${line}. Save the file as UTF-8.`;
}
