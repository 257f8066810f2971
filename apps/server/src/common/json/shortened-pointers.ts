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
  readonly offset: number;
  /** Shortened, as in error messages. */
  readonly pointer: string;
  /** The top-level field or index that contains the value; undefined for the root. */
  readonly topLevel: string | number | undefined;
}

interface Container {
  readonly pointer: string;
  readonly isArray: boolean;
  /** The field name or array index that the scan is currently in. */
  token: string | number;
}

/** Finds values in canonical JSON text without parsing it, so that callers can stop or pause at any point. */
export function* findValues(text: string, matches: (offset: number) => boolean): Generator<ValueLocation, void> {
  const openContainers: Container[] = [];
  const currentPointer = (): string => {
    const parent = openContainers.at(-1);
    return parent ? appendShortened(parent.pointer, parent.token) : '';
  };
  for (let offset = 0; offset < text.length; offset++) {
    const char = text[offset];
    const parent = openContainers[openContainers.length - 1];
    if (char === '}' || char === ']') openContainers.pop();
    else if (char === ',') {
      if (parent?.isArray) parent.token = Number(parent.token) + 1;
    } else {
      const end = endOfToken(text, offset);
      if (parent && text[end] === ':') {
        parent.token = stringAt(text, offset, end);
        offset = end;
        continue;
      }
      if (matches(offset)) yield { offset, pointer: currentPointer(), topLevel: openContainers[0]?.token };
      if (char === '{' || char === '[')
        openContainers.push({ pointer: currentPointer(), isArray: char === '[', token: 0 });
      offset = end - 1;
    }
  }
}

/** Returns the offset after the scalar or opening bracket that starts at `offset`. */
export function endOfToken(text: string, offset: number): number {
  if (text[offset] === '"') return endOfString(text, offset) + 1;
  if (text[offset] === '{' || text[offset] === '[') return offset + 1;
  let end = offset + 1;
  while (end < text.length && text[end] !== ',' && text[end] !== '}' && text[end] !== ']') end++;
  return end;
}

/** Decodes the JSON string between these offsets, quotes included. */
export function stringAt(text: string, offset: number, end: number): string {
  const inner = text.slice(offset + 1, end - 1);
  return inner.includes('\\') ? (JSON.parse(text.slice(offset, end)) as string) : inner;
}
