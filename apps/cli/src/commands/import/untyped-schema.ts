import { isJsonArray, isJsonObject, type JsonObject, type JsonValue } from '@config-guardian/values';

/**
 * Proposes a schema for values that are strings in their source, so that their types are only guesses: `1.7` may become
 * `2.0.1`, and a list that loses an item in the middle becomes an object.
 */
export function untypedSchema(value: JsonValue): JsonObject {
  if (isJsonArray(value)) return { type: ['array', 'object'] };
  if (!isJsonObject(value)) return { type: ['string', 'number', 'boolean'] };
  const properties = Object.fromEntries(Object.entries(value).map(([name, field]) => [name, untypedSchema(field)]));
  const mayBecomeList = Object.keys(value).some((name) => /^\d+$/.test(name));
  return { type: mayBecomeList ? ['object', 'array'] : 'object', properties };
}
