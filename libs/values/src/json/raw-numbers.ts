/** The range of a number in a JSON text. */
export interface NumberRange {
  /** The offset of the number's first character. */
  readonly start: number;
  readonly end: number;
}

/** Finds, in order, the numbers in well-formed JSON that JavaScript would print differently. */
export function findRawNumbers(text: string): NumberRange[] {
  const ranges: NumberRange[] = [];
  for (let offset = 0; offset < text.length; offset++) {
    const char = text.charCodeAt(offset);
    if (char === 0x22) offset = endOfString(text, offset);
    else if (char === 0x2d || (char >= 0x30 && char <= 0x39)) {
      const end = endOfNumber(text, offset);
      if (needsRawNumber(text, offset, end)) ranges.push({ start: offset, end });
      offset = end - 1;
    }
  }
  return ranges;
}

/** The offset of the closing quote, or the end of the text. */
export function endOfString(text: string, start: number): number {
  let at = start + 1;
  while (at < text.length) {
    const char = text.charCodeAt(at);
    if (char === 0x22) return at;
    at += char === 0x5c ? 2 : 1;
  }
  return text.length;
}

export function endOfNumber(text: string, start: number): number {
  let at = start + 1;
  for (; at < text.length; at++) {
    const char = text.charCodeAt(at);
    // . 0-9 + - e E
    if (!(
      (char >= 0x30 && char <= 0x39) ||
      char === 0x2e ||
      char === 0x65 ||
      char === 0x45 ||
      char === 0x2b ||
      char === 0x2d
    ))
      break;
  }
  return at;
}

/**
 * Numbers beyond these two limits are always kept as `RawNumber`, because schema validation reserves the doubles in
 * those ranges as stand-ins for exact numbers.
 */
export const largestOrdinary = 2 ** 1000;
export const smallestOrdinary = 2 ** -1000;

const numberPattern = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?$/;

/** Whether JavaScript would print the number differently, as it does for `1.0`, `1E2` and 9007199254740993. */
export function needsRawNumber(text: string, start: number, end: number): boolean {
  if (end - start <= 16 && isPlainDecimal(text, start, end)) return false;
  const token = text.slice(start, end);
  const value = Number(token);
  const magnitude = Math.abs(value);
  const isAsPrinted =
    String(value) === token && magnitude < largestOrdinary && (magnitude > smallestOrdinary || magnitude === 0);
  return !isAsPrinted && numberPattern.test(token);
}

/**
 * A fast check that the number round-trips: a decimal with at most 15 digits, none of them redundant. False if in
 * doubt.
 */
function isPlainDecimal(text: string, start: number, end: number): boolean {
  let point = -1;
  for (let at = start; at < end; at++) {
    const char = text.charCodeAt(at);
    if (char === 0x2e) point = at;
    else if (char === 0x65 || char === 0x45) return false;
  }
  const isNegative = text.charCodeAt(start) === 0x2d;
  const first = isNegative ? start + 1 : start;
  const beginsWithZero = text.charCodeAt(first) === 0x30;
  if (point < 0) return end - first <= 15 && !(isNegative && beginsWithZero);
  // 0.0000001 is printed as 1e-7.
  return text.charCodeAt(end - 1) !== 0x30 && !(beginsWithZero && text.charCodeAt(point + 1) === 0x30);
}

/** Replaces the numbers in these ranges, which must be in text order. */
export function replaceNumbers(
  text: string,
  ranges: readonly NumberRange[],
  replace: (token: string) => string,
): string {
  let result = '';
  let from = 0;
  for (const { start, end } of ranges) {
    result += text.slice(from, start) + replace(text.slice(start, end));
    from = end;
  }
  return result + text.slice(from);
}
