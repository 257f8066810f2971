import {
  compareDecimals,
  type Decimal,
  decimalOf,
  decimalText,
  findRawNumbers,
  isExactNumber,
  isIntegerDecimal,
  isMultiple,
  type JsonValue,
  largestOrdinary,
  type NumberRange,
  replaceNumbers,
  smallestOrdinary,
} from '@config-guardian/values';

/**
 * The validation engines only handle doubles. A number that a double cannot represent exactly, such as
 * 9223372036854775807, is replaced by a stand-in: a unique double of a magnitude that ordinary numbers never have,
 * which is an integer if the original is. The `type` keyword then works unchanged, and keywords that compare numbers
 * look up the exact value here.
 */

/**
 * A number, a stand-in, or the text of a number. A linked schema stores a limit as text if a double cannot represent
 * it.
 */
type NumberLike = number | string;

const standInTexts = new Map<number, string>();

/** Called at the start of each job. A thread runs one job at a time, so no other job still needs the stand-ins. */
export function resetStandIns(): void {
  standInTexts.clear();
}

/** Parses canonical JSON for an engine. The stand-ins are valid until the next `resetStandIns`. */
export function parseForEngine(text: string): JsonValue {
  const inexact: NumberRange[] = [];
  for (const span of findRawNumbers(text)) {
    const token = text.slice(span.start, span.end);
    if (!isExactNumber(token) || isOutOfRange(Number(token))) inexact.push(span);
  }
  if (inexact.length === 0) return JSON.parse(text) as JsonValue;
  return JSON.parse(replaceNumbers(text, inexact, (token) => String(standInFor(token)))) as JsonValue;
}

function standInFor(token: string): number {
  const value = decimalOf(token);
  const base = isIntegerDecimal(value) ? largestOrdinary : smallestOrdinary / 2;
  const standIn = base * (1 + (standInTexts.size + 1) * Number.EPSILON) * (value.negative ? -1 : 1);
  standInTexts.set(standIn, token);
  return standIn;
}

const isOutOfRange = (value: number): boolean =>
  value !== 0 && (Math.abs(value) >= largestOrdinary || Math.abs(value) <= smallestOrdinary);

/** Returns the number as it was written. */
export const numberText = (value: NumberLike): string =>
  typeof value === 'string' ? value : (standInTexts.get(value) ?? String(value));

/**
 * Converts a limit to the form used in a linked schema. A stand-in becomes text, because the schema outlives the
 * stand-ins.
 */
export const limitOf = (value: number): NumberLike => standInTexts.get(value) ?? value;

const isOrdinary = (value: NumberLike): value is number => typeof value === 'number' && !isOutOfRange(value);

const toDecimal = (value: NumberLike): Decimal => decimalOf(numberText(value));

/** Equal numbers have equal keys, regardless of notation. */
export function numberKey(value: number): string {
  return isOrdinary(value) ? JSON.stringify(value) : decimalText(toDecimal(value));
}

/** Returns a comparator that is negative if a value is below the limit and positive if it is above. */
export function comparatorFor(limit: NumberLike): (value: number) => number {
  const exactLimit = toDecimal(limit);
  return (value) =>
    isOrdinary(value) && isOrdinary(limit) ? value - limit : compareDecimals(toDecimal(value), exactLimit);
}

export function isMultipleOf(divisor: NumberLike): (value: number) => boolean {
  const exactDivisor = toDecimal(divisor);
  return (value) =>
    Number.isSafeInteger(value) && Number.isSafeInteger(divisor)
      ? value % (divisor as number) === 0
      : isMultiple(toDecimal(value), exactDivisor);
}
