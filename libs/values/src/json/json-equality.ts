import { jsonText, RawNumber } from './json-text';
import { getOwnField, isJsonArray, isJsonObject, type JsonValue } from './json-value';

function hasSameText(a: JsonValue, b: JsonValue): boolean {
  if (typeof a !== 'object' && typeof b !== 'object') return a === b;
  return a instanceof RawNumber && b instanceof RawNumber ? a.text === b.text : jsonText(a) === jsonText(b);
}

/**
 * Deep equality of JSON values that may be absent. Field order is ignored, but item order is not. By default, numbers
 * are compared as written (1.0 is not 1). Released commands depend on these rules.
 *
 * Stops at the first difference. `StructuralIds` reads both values completely, which pays off only for repeated
 * comparisons.
 */
export function isSameJsonValue(
  a: JsonValue | undefined,
  b: JsonValue | undefined,
  isSameScalar = hasSameText,
): boolean {
  if (a === b) return true;
  if (a === undefined || b === undefined) return false;
  if (isJsonArray(a))
    return isJsonArray(b) && a.length === b.length && a.every((item, n) => isSameJsonValue(item, b[n], isSameScalar));
  if (!isJsonObject(a) || !isJsonObject(b)) return isSameScalar(a, b);
  const names = Object.keys(a);
  return (
    names.length === Object.keys(b).length &&
    names.every((name) => isSameJsonValue(a[name], getOwnField(b, name), isSameScalar))
  );
}

/** Serializes a value with sorted fields, so that equal values have the same text. `cg` stores hashes of this text. */
export function sortedJsonText(value: JsonValue, scalarText: (scalar: JsonValue) => string = jsonText): string {
  if (isJsonArray(value)) return `[${value.map((item) => sortedJsonText(item, scalarText)).join()}]`;
  if (!isJsonObject(value)) return scalarText(value);
  const names = Object.keys(value).sort();
  return `{${names.map((name) => `${JSON.stringify(name)}:${sortedJsonText(value[name] ?? null, scalarText)}`).join()}}`;
}
