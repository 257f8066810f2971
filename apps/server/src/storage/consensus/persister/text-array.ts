const textOid = 25;
const headerBytes = 20;
const lengthBytes = 4;

/**
 * Encodes a `text[]` in PostgreSQL's binary format, which needs no escaping. A header (dimensions, NULL flag, element
 * type, size, lower bound) is followed by each element, prefixed with its byte length or -1 for NULL.
 */
export function textArray(values: readonly (string | null)[]): Buffer {
  const lengths = values.map((value) => (value === null ? -1 : Buffer.byteLength(value)));
  const bytes = lengths.reduce((sum, length) => sum + lengthBytes + Math.max(length, 0), headerBytes);
  const array = Buffer.allocUnsafe(bytes);
  let offset = 0;
  for (const word of [1, lengths.includes(-1) ? 1 : 0, textOid, values.length, 1])
    offset = array.writeInt32BE(word, offset);
  values.forEach((value, index) => {
    offset = array.writeInt32BE(lengths[index] ?? -1, offset);
    if (value !== null) offset += array.write(value, offset);
  });
  return array;
}
