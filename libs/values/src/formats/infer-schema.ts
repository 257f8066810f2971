import type { JsonObject, JsonValue } from '../json/json-value';
import { isJsonArray, isJsonObject } from '../json/json-value';
import { referencedSecretName } from '../json/secret-references';
import { textOf } from '../json/templates';

/**
 * Infers a JSON Schema that the value satisfies. It has only types: no field is required, and other fields are allowed.
 * Every number is a `number`, because a sample of 1 does not rule out 1.5. A null says nothing about the intended type,
 * so it allows any value.
 */
export const inferSchema = (value: JsonValue): JsonObject => schemaOf([value]);

/** Returns one schema for all values that appear in the same position, such as the items of an array. */
function schemaOf(samples: readonly JsonValue[]): JsonObject {
  const types = [...new Set(samples.map(typeOf))];
  if (types.every((type) => type === 'null')) return {};
  const samplesByField = new Map<string, JsonValue[]>();
  for (const sample of samples) {
    if (typeOf(sample) !== 'object') continue;
    for (const [name, field] of Object.entries(sample as JsonObject)) {
      const fieldSamples = samplesByField.get(name) ?? [];
      fieldSamples.push(field);
      samplesByField.set(name, fieldSamples);
    }
  }
  const items = samples.filter(isJsonArray).flat();
  return {
    type: types.length === 1 ? (types[0] ?? null) : types,
    ...(samplesByField.size > 0 && {
      properties: Object.fromEntries([...samplesByField].map(([name, fields]) => [name, schemaOf(fields)])),
    }),
    ...(items.length > 0 && { items: schemaOf(items) }),
  };
}

function typeOf(value: JsonValue): string {
  if (value === null) return 'null';
  if (textOf(value) !== undefined || referencedSecretName(value) !== undefined) return 'string';
  if (isJsonArray(value)) return 'array';
  if (isJsonObject(value)) return 'object';
  return typeof value === 'boolean' ? 'boolean' : 'number';
}
