import { isJsonArray, isJsonObject } from '@config-guardian/values';
import type { JsonObject, JsonValue } from '@config-guardian/values';

/** Properties by their flat name, such as `a.b` or `list[0]`, in the order of their config. */
export type SpringProperties = ReadonlyMap<string, JsonValue>;

/**
 * Flattens a config as Spring flattens a YAML document. A field name that starts with `[` is appended without a dot, so
 * YAML's numeric key `404` is the field `[404]`. Null and an empty list become an empty string.
 */
export function flattenProperties(content: JsonObject): SpringProperties {
  const properties = new Map<string, JsonValue>();
  const visit = (name: string, value: JsonValue): void => {
    if (isJsonObject(value)) {
      for (const [field, child] of Object.entries(value))
        visit(name === '' || field.startsWith('[') ? name + field : `${name}.${field}`, child);
    } else if (!isJsonArray(value)) properties.set(name, value ?? '');
    else if (value.length === 0) properties.set(name, '');
    else for (const [index, item] of value.entries()) visit(`${name}[${index}]`, item);
  };
  visit('', content);
  return properties;
}
