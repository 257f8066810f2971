/// <reference lib="es2024.string" />
import { assertValidSyntax, type JsonProblem, locateProblems, MalformedJson } from './json-scanner';
import type { JsonObject, JsonValue } from './json-value';
import { RawNumber } from './json-text';
import {
  endOfNumber,
  endOfString,
  findRawNumbers,
  needsRawNumber,
  type NumberRange,
  replaceNumbers,
} from './raw-numbers';

export interface ParseLimits {
  /** The maximum nesting depth: `[[1]]` has two levels. */
  readonly maxDepth: number;
  /** Wrapper levels that do not count towards the limit, such as a request body around the content. */
  readonly outerLevels?: number;
}

/** The text is valid JSON, but JavaScript would change some of its values, or it is nested too deeply. */
export class UnrepresentableJson extends Error {
  constructor(
    /** The first 20 problems. */
    readonly problems: readonly JsonProblem[],
  ) {
    super(problems.map(({ pointer, message }) => `${pointer || 'The value'} ${message}`).join('; '));
  }
}

/**
 * Parses JSON, returning a `RawNumber` for each number that JavaScript would print differently. Rejects anything that
 * JavaScript would silently change. Throws `MalformedJson` or `UnrepresentableJson`.
 *
 * A cheap first pass looks for anything suspicious and stops at excessive nesting; then `JSON.parse` does the work. The
 * full scanner, which reports positions, runs only if something was found.
 */
export function parseJson(text: string, limits: ParseLimits): JsonValue {
  const {
    isTooDeep,
    isSuspicious,
    fieldCount: fields,
    rawNumbers,
  } = prescan(text, limits.maxDepth + (limits.outerLevels ?? 0));
  if (isTooDeep) throwOnProblems(text, limits);
  let value: JsonValue;
  try {
    value = JSON.parse(rawNumbers.length === 0 ? text : markRawNumbers(text, rawNumbers)) as JsonValue;
  } catch (error) {
    const unmarked = withoutByteOrderMarks(text);
    if (unmarked !== text) return parseJson(unmarked, limits);
    throwMalformed(text, error);
  }
  // A different number of fields means that `JSON.parse` has dropped a duplicate name.
  if (isSuspicious || fields !== countFields(value)) throwOnProblems(text, limits);
  return rawNumbers.length === 0 ? value : restoreRawNumbers(value);
}

/** Parses stored text, which is known to be valid. */
export function parseStored(text: string): JsonValue {
  const rawNumbers = findRawNumbers(text);
  if (rawNumbers.length === 0) return JSON.parse(text) as JsonValue;
  return restoreRawNumbers(JSON.parse(markRawNumbers(text, rawNumbers)) as JsonValue);
}

/** Marks a string that stands for a raw number. It is unambiguous, because no valid string starts with a low surrogate. */
const rawNumberMarker = '\udfff';

/**
 * Replaces each raw number with an array that holds one marked string. A bare string would make `{1.0: 2}` valid JSON,
 * whereas an array is as invalid in a field name's position as the number was.
 */
function markRawNumbers(text: string, rawNumbers: readonly NumberRange[]): string {
  return replaceNumbers(text, rawNumbers, (token) => `["${rawNumberMarker}${token}"]`);
}

function restoreRawNumbers(value: JsonValue): JsonValue {
  if (typeof value !== 'object' || value === null) return value;
  if (isArray(value)) {
    const [first] = value;
    if (typeof first === 'string' && first.startsWith(rawNumberMarker))
      return new RawNumber(first.slice(rawNumberMarker.length));
    return value.map(restoreRawNumbers);
  }
  const fields = value as Record<string, JsonValue>;
  // These are already own properties, so assigning `__proto__` is safe.
  for (const name in fields) fields[name] = restoreRawNumbers(fields[name] ?? null);
  return value;
}

/**
 * Some editors start a file with a byte-order mark, which then gets pasted into bodies. Between values it is treated as
 * a space; inside a string it is an ordinary character.
 */
function withoutByteOrderMarks(text: string): string {
  if (!text.includes(byteOrderMark)) return text;
  let [result, from] = ['', 0];
  for (let offset = 0; offset < text.length; offset++) {
    const char = text[offset];
    if (char === '"') offset = endOfString(text, offset);
    else if (char === byteOrderMark) {
      result += `${text.slice(from, offset)} `;
      from = offset + 1;
    }
  }
  return result + text.slice(from);
}

const byteOrderMark = '\ufeff';

/** Throws if the full scanner finds any problems. */
function throwOnProblems(text: string, { maxDepth, outerLevels }: ParseLimits): void {
  const problems = locateProblems(text, maxDepth, outerLevels);
  if (problems.length > 0) throw new UnrepresentableJson(problems);
}

function throwMalformed(text: string, cause: unknown): never {
  assertValidSyntax(text);
  throw new MalformedJson(cause instanceof Error ? cause.message : 'The text is not JSON');
}

interface Prescan {
  readonly isTooDeep: boolean;
  /** The numbers that JavaScript would print differently. */
  readonly rawNumbers: readonly NumberRange[];
  /** Whether the text may contain a lone surrogate. */
  readonly isSuspicious: boolean;
  /** The number of object fields, assuming that the text is well-formed. */
  readonly fieldCount: number;
}

/**
 * A quick scan that looks only at a few structural characters. For malformed text the result is meaningless, but the
 * scan still terminates. The character codes are `"` (0x22), `:` (0x3a), `{` and `[` (0x7b, 0x5b), `}` and `]` (0x7d,
 * 0x5d), `-` (0x2d) and the digits (0x30 to 0x39).
 */
function prescan(text: string, maxDepth: number): Prescan {
  const isSuspicious = !text.isWellFormed() || /\\u[dD][89a-fA-F]/.test(text);
  let depth = 0;
  let fields = 0;
  const rawNumbers: NumberRange[] = [];
  for (let offset = 0; offset < text.length; offset++) {
    const char = text.charCodeAt(offset);
    if (char === 0x22) {
      offset = endOfString(text, offset);
    } else if (char === 0x3a) {
      fields++;
    } else if (char === 0x7b || char === 0x5b) {
      if (++depth > maxDepth) return { isTooDeep: true, isSuspicious, fieldCount: fields, rawNumbers };
    } else if (char === 0x7d || char === 0x5d) {
      depth--;
    } else if (char === 0x2d || (char >= 0x30 && char <= 0x39)) {
      const end = endOfNumber(text, offset);
      if (needsRawNumber(text, offset, end)) rawNumbers.push({ start: offset, end });
      offset = end - 1;
    }
  }
  return { isTooDeep: false, isSuspicious, fieldCount: fields, rawNumbers };
}

const isArray: (value: JsonValue) => value is readonly JsonValue[] = Array.isArray;

/**
 * Counts the fields of all objects. `JSON.parse` drops duplicate field names, so a count below the number of colons in
 * the text means that there were duplicates.
 */
function countFields(root: JsonValue): number {
  let fields = 0;
  const pending: JsonValue[] = [root];
  for (let value = pending.pop(); value !== undefined; value = pending.pop()) {
    if (typeof value !== 'object' || value === null) continue;
    if (isArray(value)) {
      for (const item of value) if (typeof item === 'object' && item !== null) pending.push(item);
    } else {
      // For an object with many fields, `Object.values` would take longer than parsing.
      for (const name in value) {
        fields++;
        const item = (value as JsonObject)[name];
        if (typeof item === 'object' && item !== null) pending.push(item);
      }
    }
  }
  return fields;
}
