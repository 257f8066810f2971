import { jsonText } from './json-text';
import type { JsonValue } from './json-value';
import { isJsonArray, isJsonObject } from './json-value';

/**
 * Deep equality of JSON values. Field order is ignored; item order and number notation are not (1.0 is not 1). Stops at
 * the first difference. `StructuralIds` reads both values completely, which pays off only for repeated comparisons.
 */
export function isSameJsonValue(a: JsonValue, b: JsonValue): boolean {
  if (a === b) return true;
  if (isJsonArray(a))
    return isJsonArray(b) && a.length === b.length && a.every((item, n) => isSameJsonValue(item, b[n] ?? null));
  if (!isJsonObject(a) || !isJsonObject(b)) return jsonText(a) === jsonText(b);
  const names = Object.keys(a);
  return (
    names.length === Object.keys(b).length &&
    names.every((name) => Object.hasOwn(b, name) && isSameJsonValue(a[name] ?? null, b[name] ?? null))
  );
}
