const [quote, backslash, comma] = [0x22, 0x5c, 0x2c];
const [openObject, closeObject, openArray, closeArray] = [0x7b, 0x7d, 0x5b, 0x5d];

/**
 * A range in a JSON text. Values are sliced out verbatim, because parsing would round numbers that JavaScript cannot
 * represent.
 */
export interface JsonRange {
  readonly start: number;
  readonly end: number;
}

export interface JsonField extends JsonRange {
  readonly name: string;
}

/** Yields the fields of the object that starts at `from`. The text must be valid JSON. */
export function* jsonFields(text: string, from = 0): Generator<JsonField> {
  let offset = skipSpace(text, skipSpace(text, from) + 1);
  while (text.charCodeAt(offset) !== closeObject) {
    const endOfName = endOfString(text, offset);
    const start = skipSpace(text, text.indexOf(':', endOfName) + 1);
    const end = endOfValue(text, start);
    yield { name: JSON.parse(text.slice(offset, endOfName)) as string, start, end };
    offset = skipComma(text, end);
  }
}

/** Yields the items of the array that starts at `from`. The text must be valid JSON. */
export function* jsonItems(text: string, from = 0): Generator<JsonRange> {
  let start = skipSpace(text, skipSpace(text, from) + 1);
  while (text.charCodeAt(start) !== closeArray) {
    const end = endOfValue(text, start);
    yield { start, end };
    start = skipComma(text, end);
  }
}

function skipComma(text: string, from: number): number {
  const offset = skipSpace(text, from);
  return text.charCodeAt(offset) === comma ? skipSpace(text, offset + 1) : offset;
}

function skipSpace(text: string, from: number): number {
  let offset = from;
  while (text.charCodeAt(offset) <= 0x20) offset += 1;
  return offset;
}

function endOfValue(text: string, start: number): number {
  let depth = 0;
  for (let offset = start; offset < text.length; offset += 1) {
    const code = text.charCodeAt(offset);
    if (code === quote) offset = endOfString(text, offset) - 1;
    else if (code === openObject || code === openArray) depth += 1;
    else if (code === closeObject || code === closeArray) depth -= 1;
    else if (depth > 0 || !(code === comma || code <= 0x20)) continue;
    else return offset;
    if (depth < 0) return offset;
    if (depth === 0) return offset + 1;
  }
  return text.length;
}

function endOfString(text: string, start: number): number {
  for (let end = text.indexOf('"', start + 1); end >= 0; end = text.indexOf('"', end + 1)) {
    let escapes = 0;
    while (text.charCodeAt(end - 1 - escapes) === backslash) escapes += 1;
    if (escapes % 2 === 0) return end + 1;
  }
  return text.length;
}
