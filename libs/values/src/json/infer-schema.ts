import { flagSchema, hasFlagMarker, targetedFlagOf } from './flags';
import { isJsonArray, isJsonObject, type JsonObject, type JsonValue } from './json-value';
import { isSecretOrTemplate } from './secret-references';

/**
 * Infers a JSON Schema that the value satisfies. It has only types: no field is required, and other fields are allowed.
 * Every number is a `number`, because a sample of 1 does not rule out 1.5. A null says nothing about the intended type,
 * so it allows any value. With `isPlainData`, `$template` is an ordinary field. Only flags get a strict schema,
 * because a malformed one is off.
 */
export const inferSchema = (value: JsonValue, { isPlainData = false } = {}): JsonObject =>
  schemaOf([value], isPlainData, 0);

/** Each level of objects adds two to the schema, which may have 100 levels by default. Deeper values get only a type. */
const maxDescribedDepth = 40;

/** Returns one schema for all values that appear in the same position, such as the items of an array. */
function schemaOf(samples: readonly JsonValue[], isPlainData: boolean, depth: number): JsonObject {
  if (samples.every((sample) => targetedFlagOf(sample) !== undefined)) return flagSchema;
  // The types of a malformed flag would reject its repair.
  if (samples.every(hasFlagMarker)) return { type: 'object' };
  const types = [...new Set(samples.map((sample) => typeOf(sample, isPlainData)))];
  if (types.every((name) => name === 'null')) return {};
  const type = types.length === 1 ? (types[0] ?? null) : types;
  if (depth === maxDescribedDepth) return { type };
  const samplesByField = new Map<string, JsonValue[]>();
  for (const sample of samples) {
    if (typeOf(sample, isPlainData) !== 'object') continue;
    for (const [name, field] of Object.entries(sample as JsonObject)) {
      const fieldSamples = samplesByField.get(name) ?? [];
      fieldSamples.push(field);
      samplesByField.set(name, fieldSamples);
    }
  }
  const items = samples.filter(isJsonArray).flat();
  return {
    type,
    ...(samplesByField.size > 0 && {
      properties: Object.fromEntries(
        [...samplesByField].map(([name, fields]) => [name, schemaOf(fields, isPlainData, depth + 1)]),
      ),
    }),
    ...(items.length > 0 && { items: schemaOf(items, isPlainData, depth + 1) }),
  };
}

function typeOf(value: JsonValue, isPlainData: boolean): string {
  if (value === null) return 'null';
  if (typeof value === 'string' || isSecretOrTemplate(value, isPlainData)) return 'string';
  if (isJsonArray(value)) return 'array';
  if (isJsonObject(value)) return 'object';
  return typeof value === 'boolean' ? 'boolean' : 'number';
}
