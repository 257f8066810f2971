import { appendToken, isJsonArray, isJsonObject, valueAt } from '@config-guardian/values';
import type { MaybeJson } from '@config-guardian/values';

/** Spring Cloud Config Server decrypts `{cipher}` values. A client can do so too, so only new ones get a warning. */
export function describeNewCiphers(
  key: string,
  value: MaybeJson,
  previous: MaybeJson,
  pointer = '',
): readonly string[] {
  if (isJsonArray(value) || isJsonObject(value))
    return Object.keys(value).flatMap((token) =>
      describeNewCiphers(key, valueAt(value, [token]), valueAt(previous ?? null, [token]), appendToken(pointer, token)),
    );
  if (typeof value !== 'string' || !value.startsWith('{cipher}') || value === previous) return [];
  return [
    `Warning: ${key}#${pointer} is a {cipher} value, which services get still encrypted. Use a secret instead: cg secret --help`,
  ];
}
