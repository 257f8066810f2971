import { jsonText } from './json-text';
import type { JsonValue } from './json-value';

/**
 * The text that is stored, hashed and served: no whitespace outside strings, fields in `JSON.parse` order, strings as
 * `JSON.stringify` prints them, and numbers as written. The value must come from `parseJson`, which limits its depth
 * (`JSON.stringify` is recursive) and rejects anything that would not round-trip.
 */
export function canonicalText(value: JsonValue): string {
  return jsonText(value);
}
