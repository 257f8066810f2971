import { appendToken, valueAt } from './json-pointer';
import type { JsonValue } from './json-value';
import { isJsonArray, isJsonObject } from './json-value';

/**
 * Returns the pointers of the `{cipher}` values that `previous` did not have. Spring Cloud Config Server decrypts such
 * values. A client can do so too, so only new ones deserve a warning.
 */
export function findNewCiphers(
  value: JsonValue | undefined,
  previous: JsonValue | undefined,
  pointer = '',
): readonly string[] {
  if (isJsonArray(value) || isJsonObject(value))
    return Object.keys(value).flatMap((token) =>
      findNewCiphers(valueAt(value, [token]), valueAt(previous ?? null, [token]), appendToken(pointer, token)),
    );
  return typeof value === 'string' && value.startsWith('{cipher}') && value !== previous ? [pointer] : [];
}
