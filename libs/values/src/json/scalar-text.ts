import { jsonText, RawNumber } from './json-text';
import type { JsonValue } from './json-value';

/** Converts a scalar to a string. Returns undefined for an object or array. */
export function scalarToString(value: JsonValue): string | undefined {
  if (typeof value === 'string') return value;
  if (value === null) return '';
  return typeof value === 'object' && !(value instanceof RawNumber) ? undefined : jsonText(value);
}
