import {
  canonicalText,
  getOwnField,
  isJsonObject,
  type JsonObject,
  type JsonValue,
  metadataKeywords,
  parseStored,
  setOwnField,
} from '@config-guardian/values';

/** JSON Schema keywords that either ignore field values or constrain each field independently. */
const safeKeywords: ReadonlySet<string> = new Set([
  '$schema',
  '$id',
  'id',
  '$comment',
  ...metadataKeywords,
  'type',
  'properties',
  'required',
  'additionalProperties',
  'minProperties',
  'maxProperties',
  'propertyNames',
  'dependentRequired',
  '$defs',
  'definitions',
]);

/**
 * Matches a reference to anything but a definition. Such a reference could point at the dropped rules, or resolve
 * differently once they are gone.
 */
const unsafeReferencePattern = /"\$(?:dynamicRef|recursiveRef)":|"\$ref":(?!"#\/(?:\$defs|definitions)\/)/;

/**
 * Returns the schema `after` without its rules for the given fields, so that a config can be validated without knowing
 * the values of those fields. This is safe only if the rules are the same as in the schema `before`, which stored
 * configs already satisfy, and nothing else in the schema constrains the fields. Returns undefined if that cannot be
 * proven.
 */
export function dropFieldRules(fieldNames: readonly string[], before: string, after: string): string | undefined {
  const [oldSchema, newSchema] = [parseStored(before), parseStored(after)];
  if (!isJsonObject(oldSchema) || !isJsonObject(newSchema) || unsafeReferencePattern.test(after)) return undefined;
  if (![oldSchema, newSchema].every((schema) => Object.keys(schema).every((keyword) => safeKeywords.has(keyword))))
    return undefined;
  if (oldSchema['$schema'] !== newSchema['$schema']) return undefined;
  const properties: Record<string, JsonValue> = { ...propertiesOf(newSchema) };
  for (const name of fieldNames) {
    const rule = ruleFor(name, oldSchema);
    if (rule !== ruleFor(name, newSchema) || rule.includes('"$ref":')) return undefined;
    // Draft 4 does not support `true` as a schema.
    setOwnField(properties, name, {});
  }
  return canonicalText({ ...newSchema, properties });
}

function propertiesOf(schema: JsonObject): JsonObject {
  const rules = getOwnField(schema, 'properties');
  return rules !== undefined && isJsonObject(rules) ? rules : {};
}

const ruleFor = (name: string, schema: JsonObject): string =>
  canonicalText(getOwnField(propertiesOf(schema), name) ?? getOwnField(schema, 'additionalProperties') ?? {});
