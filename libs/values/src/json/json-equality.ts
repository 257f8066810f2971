import { jsonText } from './json-text';
import type { JsonValue } from './json-value';
import { isJsonArray, isJsonObject } from './json-value';

/**
 * Whether two JSON values are equal at every depth. The order of members makes no difference; that of items does, and
 * so does how a number is written: 1.0 is not 1. Stops at the first difference, while `StructuralIds` reads all of
 * both values, which pays when they are compared many times.
 */
export function isSameJsonValue(one: JsonValue, other: JsonValue): boolean {
  if (one === other) return true;
  if (isJsonArray(one))
    return (
      isJsonArray(other) &&
      one.length === other.length &&
      one.every((item, n) => isSameJsonValue(item, other[n] ?? null))
    );
  if (!isJsonObject(one) || !isJsonObject(other)) return jsonText(one) === jsonText(other);
  const names = Object.keys(one);
  return (
    names.length === Object.keys(other).length &&
    names.every((name) => Object.hasOwn(other, name) && isSameJsonValue(one[name] ?? null, other[name] ?? null))
  );
}
