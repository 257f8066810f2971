import { jsonText } from './json-text';
import type { JsonValue } from './json-value';
import { isJsonArray, isJsonObject } from './json-value';

/**
 * Deep equality of JSON values. Field order is ignored; item order and number notation are not (1.0 is not 1). Stops at
 * the first difference. `StructuralIds` reads both values completely, which pays off only for repeated comparisons.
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
