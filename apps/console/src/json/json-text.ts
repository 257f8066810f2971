import { endOfString } from '@config-guardian/values';

/** A JSON value kept as text, because JavaScript numbers cannot preserve 9223372036854775807 or 1.0. */
export class JsonText {
  constructor(readonly text: string) {}
}

/** The response fields that hold stored values. */
const storedValueFields: ReadonlySet<string> = new Set(['content', 'value', 'before', 'after', 'parentValue']);

/** Parses an API response, keeping stored values as text. */
export function readJson(text: string): unknown {
  const values: JsonText[] = [];
  let rewritten = '';
  let copiedUpTo = 0;
  for (let offset = 0; offset < text.length; offset++) {
    if (text[offset] !== '"') continue;
    const closingQuote = endOfString(text, offset);
    const name = text.slice(offset + 1, closingQuote);
    offset = closingQuote;
    const end = closingQuote + 1;
    if (text[end] !== ':' || !storedValueFields.has(name)) continue;
    const valueEnd = endOfValue(text, end + 1);
    // Replace the value with its index in `values`.
    rewritten += `${text.slice(copiedUpTo, end + 1)}${values.length}`;
    values.push(new JsonText(text.slice(end + 1, valueEnd)));
    copiedUpTo = valueEnd;
    offset = valueEnd - 1;
  }
  // A reviver makes parsing several times slower.
  if (values.length === 0) return JSON.parse(text);
  rewritten += text.slice(copiedUpTo);
  return JSON.parse(rewritten, (name, value: unknown) =>
    storedValueFields.has(name) && typeof value === 'number' ? values[value] : value,
  );
}

/** Serializes a request body, inserting each `JsonText` verbatim. */
export function writeJson(value: unknown, writeNumber: (value: number) => string = String): string {
  const write = (part: unknown): string => writeJson(part, writeNumber);
  if (value instanceof JsonText) return value.text;
  if (typeof value === 'number' && Number.isFinite(value)) return writeNumber(value);
  if (Array.isArray(value)) return `[${value.map((item) => write(item ?? null)).join(',')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value ?? null);
  const fields = Object.entries(value).filter(([, field]) => field !== undefined);
  return `{${fields.map(([name, field]) => `${JSON.stringify(name)}:${write(field)}`).join(',')}}`;
}

/**
 * Finds the integers that JavaScript rounds, and maps each rounded value to its exact text. If several round to the
 * same value, the last one wins.
 */
export function findRoundedIntegers(text: string): ReadonlyMap<number, string> {
  const tokens = [...text.matchAll(/"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*/g)].map(([token]) => token);
  const isRounded = (token: string): boolean =>
    /^-?\d{16,}$/.test(token) && Number.isFinite(Number(token)) && String(Number(token)) !== token;
  return new Map(tokens.filter(isRounded).map((token) => [Number(token), token]));
}

/** The offset just past the value that begins at `start`. The node's JSON has no whitespace between values. */
function endOfValue(text: string, start: number): number {
  let depth = 0;
  for (let offset = start; offset < text.length; offset++) {
    const character = text[offset];
    // An unterminated string runs to the end of the text.
    if (character === '"') offset = Math.min(endOfString(text, offset), text.length - 1);
    else if (character === '{' || character === '[') depth++;
    else if (character === '}' || character === ']') depth--;
    if (depth < 0 || (depth === 0 && character === ',')) return offset;
    if (depth === 0 && (character === '}' || character === ']' || character === '"')) return offset + 1;
  }
  return text.length;
}
