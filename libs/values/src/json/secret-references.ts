import { appendToken } from './json-pointer';
import type { JsonValue } from './json-value';
import { isJsonArray, isJsonObject } from './json-value';

/** The name in a `{"$secret": "name"}` reference, which must have no other fields. Undefined for any other value. */
export function referencedSecretName(value: JsonValue | undefined): string | undefined {
  if (!isJsonObject(value)) return undefined;
  const [[field, name] = [], ...others] = Object.entries(value);
  return field === '$secret' && typeof name === 'string' && name !== '' && others.length === 0 ? name : undefined;
}

export interface SecretReferenceSite {
  readonly pointer: string;
  readonly name: string;
}

/**
 * Finds the secret references in a value. They are references only in a project that uses secrets; elsewhere they are
 * ordinary content.
 */
export function* findSecretReferences(value: JsonValue, pointer = ''): Generator<SecretReferenceSite> {
  const name = referencedSecretName(value);
  if (name !== undefined) yield { pointer, name };
  else if (isJsonArray(value))
    for (const [index, item] of value.entries()) yield* findSecretReferences(item, appendToken(pointer, index));
  else if (isJsonObject(value))
    for (const [field, inner] of Object.entries(value)) yield* findSecretReferences(inner, appendToken(pointer, field));
}
