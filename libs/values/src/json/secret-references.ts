import { appendToken } from './json-pointer';
import type { JsonValue } from './json-value';
import { isJsonArray, isJsonObject } from './json-value';

/** The name in a `{"$secret": "name"}` reference, which must have no other fields. Undefined for any other value. */
export function secretNamed(value: JsonValue | undefined): string | undefined {
  if (!isJsonObject(value)) return undefined;
  const [[member, name] = [], ...others] = Object.entries(value);
  return member === '$secret' && typeof name === 'string' && name !== '' && others.length === 0 ? name : undefined;
}

export interface SecretPlace {
  readonly pointer: string;
  readonly name: string;
}

/**
 * Finds the secret references in a value. They are references only in a project that uses secrets; elsewhere they are
 * ordinary content.
 */
export function* secretPlaces(value: JsonValue, pointer = ''): Generator<SecretPlace> {
  const name = secretNamed(value);
  if (name !== undefined) yield { pointer, name };
  else if (isJsonArray(value))
    for (const [at, item] of value.entries()) yield* secretPlaces(item, appendToken(pointer, at));
  else if (isJsonObject(value))
    for (const [member, inner] of Object.entries(value)) yield* secretPlaces(inner, appendToken(pointer, member));
}
