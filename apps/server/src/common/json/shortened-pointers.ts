import { appendToken, endOfString, maxQuotedLength, shorten } from '@config-guardian/values';

/**
 * Same result as `shorten(appendToken(…))`, in constant time. A field name can be as long as the document, so building
 * the full pointer of every value below it would take quadratic time.
 */
export function appendShortened(pointer: string, token: string | number): string {
  const isTruncated = pointer.length >= maxQuotedLength - 1 && pointer.endsWith('…');
  if (isTruncated) return pointer;
  return shorten(appendToken(pointer, typeof token === 'string' ? token.slice(0, maxQuotedLength) : token));
}

export interface ValueLocation {
  /** Offset of the value's first character. */
  readonly at: number;
  /** Shortened, as in error messages. */
  readonly pointer: string;
  /** The top-level field or index that contains the value; undefined for the root. */
  readonly topLevel: string | number | undefined;
}

interface Container {
  readonly pointer: string;
  readonly isArray: boolean;
  token: string | number;
}

/** Finds values in canonical JSON text without parsing it, so that callers can stop or pause at any point. */
export function* findValues(text: string, matches: (at: number) => boolean): Generator<ValueLocation, void> {
  const open: Container[] = [];
  const currentPointer = (): string => {
    const parent = open.at(-1);
    return parent ? appendShortened(parent.pointer, parent.token) : '';
  };
  for (let at = 0; at < text.length; at++) {
    const char = text[at];
    const parent = open[open.length - 1];
    if (char === '}' || char === ']') open.pop();
    else if (char === ',') {
      if (parent?.isArray) parent.token = Number(parent.token) + 1;
    } else {
      const end = endOfToken(text, at);
      if (parent && text[end] === ':') {
        parent.token = stringAt(text, at, end);
        at = end;
        continue;
      }
      if (matches(at)) yield { at, pointer: currentPointer(), topLevel: open[0]?.token };
      if (char === '{' || char === '[') open.push({ pointer: currentPointer(), isArray: char === '[', token: 0 });
      at = end - 1;
    }
  }
}

/** The offset after the scalar or opening bracket that starts at `at`. */
export function endOfToken(text: string, at: number): number {
  if (text[at] === '"') return endOfString(text, at) + 1;
  if (text[at] === '{' || text[at] === '[') return at + 1;
  let end = at + 1;
  while (end < text.length && text[end] !== ',' && text[end] !== '}' && text[end] !== ']') end++;
  return end;
}

/** Decodes the JSON string between these offsets, quotes included. */
export function stringAt(text: string, at: number, end: number): string {
  const inner = text.slice(at + 1, end - 1);
  return inner.includes('\\') ? (JSON.parse(text.slice(at, end)) as string) : inner;
}
