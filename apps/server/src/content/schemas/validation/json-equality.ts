import { isJsonArray, isJsonObject, getOwnField } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import { numberKey } from './exact-numbers';

/**
 * Returns a key that is equal for two values exactly when JSON Schema considers them equal: field order is ignored, and
 * 1.0 equals 1.
 */
export function equalityKey(value: JsonValue): string {
  if (isJsonArray(value)) return `[${value.map(equalityKey).join(',')}]`;
  if (isJsonObject(value)) {
    const names = Object.keys(value).sort();
    return `{${names.map((name) => `${JSON.stringify(name)}:${equalityKey(getOwnField(value, name) ?? null)}`).join(',')}}`;
  }
  return typeof value === 'number' ? numberKey(value) : JSON.stringify(value);
}
