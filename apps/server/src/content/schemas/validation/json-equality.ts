import { type JsonValue, sortedJsonText } from '@config-guardian/values';
import { numberKey } from './exact-numbers';

/**
 * Returns a key that is equal for two values exactly when JSON Schema considers them equal: field order is ignored, and
 * 1.0 equals 1.
 */
export function equalityKey(value: JsonValue): string {
  return sortedJsonText(value, (scalar) => (typeof scalar === 'number' ? numberKey(scalar) : JSON.stringify(scalar)));
}
