/**
 * `Buffer.from` and `Buffer.concat` return small results as slices of a pool of up to 64 KiB, and zlib slices its 16
 * KiB output buffer. A slice keeps the whole allocation alive, so long-lived buffers get an allocation of their own.
 */
export function unpooledFromString(text: string): Buffer {
  const bytes = Buffer.allocUnsafeSlow(Buffer.byteLength(text));
  bytes.write(text);
  return bytes;
}

export function toUnpooled(bytes: Buffer): Buffer {
  if (bytes.length === bytes.buffer.byteLength) return bytes;
  const copy = Buffer.allocUnsafeSlow(bytes.length);
  copy.set(bytes);
  return copy;
}
