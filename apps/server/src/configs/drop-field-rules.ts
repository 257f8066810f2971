import { canonicalText, isJsonObject, getOwnField, parseStored, setOwnField } from '@config-guardian/values';
import type { JsonObject, JsonValue } from '@config-guardian/values';

/** Keywords that either ignore field values or constrain each field independently. */
const safeKeywords: ReadonlySet<string> = new Set([
  '$schema',
  '$id',
  'id',
  '$comment',
  'title',
  'description',
  'default',
  'examples',
  'deprecated',
  'readOnly',
  'writeOnly',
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
 * A reference to anything but a definition could point at the dropped rules, or resolve differently once they are gone.
 */
const unsafeReference = /"\$(?:dynamicRef|recursiveRef)":|"\$ref":(?!"#\/(?:\$defs|definitions)\/)/;

/**
 * Returns the schema `after` without its rules for the given fields. Stored configs are known to satisfy those rules if
 * they are the same as in `before` and nothing else in the schema constrains the fields. Returns undefined if that
 * cannot be proven.
 */
export function dropFieldRules(names: readonly string[], before: string, after: string): string | undefined {
  const [old, next] = [parseStored(before), parseStored(after)];
  if (!isJsonObject(old) || !isJsonObject(next) || unsafeReference.test(after)) return undefined;
  if (![old, next].every((schema) => Object.keys(schema).every((keyword) => safeKeywords.has(keyword))))
    return undefined;
  if (old['$schema'] !== next['$schema']) return undefined;
  const properties: Record<string, JsonValue> = { ...propertiesOf(next) };
  for (const name of names) {
    const rule = ruleFor(name, old);
    if (rule !== ruleFor(name, next) || rule.includes('"$ref":')) return undefined;
    // Draft 4 does not support `true` as a schema.
    setOwnField(properties, name, {});
  }
  return canonicalText({ ...next, properties });
}

function propertiesOf(schema: JsonObject): JsonObject {
  const rules = getOwnField(schema, 'properties');
  return rules !== undefined && isJsonObject(rules) ? rules : {};
}

const ruleFor = (name: string, schema: JsonObject): string =>
  canonicalText(getOwnField(propertiesOf(schema), name) ?? getOwnField(schema, 'additionalProperties') ?? {});
