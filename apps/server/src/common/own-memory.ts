/**
 * `Buffer.from` and `Buffer.concat` return small results as slices of a pool of up to 64 KiB, and zlib slices its 16
 * KiB output buffer. A slice keeps the whole allocation alive, so long-lived buffers get an allocation of their own.
 */
export function textInOwnMemory(text: string): Buffer {
  const bytes = Buffer.allocUnsafeSlow(Buffer.byteLength(text));
  bytes.write(text);
  return bytes;
}

export function inOwnMemory(bytes: Buffer): Buffer {
  if (bytes.length === bytes.buffer.byteLength) return bytes;
  const own = Buffer.allocUnsafeSlow(bytes.length);
  own.set(bytes);
  return own;
}
