import { findDuplicateProperties } from '@config-guardian/protocols';
import { appendToken, isJsonArray, isJsonObject, valueAt } from '@config-guardian/values';
import type { JsonValue, MaybeJson } from '@config-guardian/values';
import { isSecretOrTemplate } from '../secrets/templates';

/** Services get a string in place of a reference or a template. */
function asServed(value: JsonValue): JsonValue {
  if (isSecretOrTemplate(value)) return '';
  if (isJsonArray(value)) return value.map(asServed);
  if (!isJsonObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, asServed(field)]));
}

/** `/a.b` and `/a/b` are different fields but one Spring property, so changing one of them has no effect. */
export const describeDuplicateProperties = (key: string, content: JsonValue): readonly string[] =>
  [...findDuplicateProperties(asServed(content))].map(
    ([name, pointers]) =>
      `Warning: In ${key}, ${pointers.join(' and ')} are the same Spring property, ${name}. ` +
      `Spring clients get only ${pointers.at(-1)}.`,
  );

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
