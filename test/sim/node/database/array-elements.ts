const headerBytes = 20;
const lengthBytes = 4;

/**
 * Parses a one-dimensional array as the persister sends it: text arrays in PostgreSQL's binary format, all others in
 * text format.
 */
export function parseArray(array: Buffer | string): (string | null)[] {
  if (typeof array !== 'string') return parseTextArray(array);
  const elements = array.slice(1, -1);
  if (/["\\{]/.test(elements)) throw new Error(`the simulated database cannot parse the array ${array}`);
  return elements === '' ? [] : elements.split(',').map((element) => (element === 'NULL' ? null : element));
}

function parseTextArray(array: Buffer): (string | null)[] {
  const elements: (string | null)[] = [];
  for (let at = headerBytes; at < array.length;) {
    const length = array.readInt32BE(at);
    const begin = at + lengthBytes;
    at = begin + Math.max(length, 0);
    elements.push(length < 0 ? null : array.toString('utf8', begin, at));
  }
  if (elements.length !== array.readInt32BE(headerBytes - 2 * lengthBytes))
    throw new Error('the array length does not match its header');
  return elements;
}
