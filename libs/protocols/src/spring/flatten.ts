import { isJsonArray, isJsonObject, type JsonValue } from '@config-guardian/values';
import { SizeBudget } from './size-budget';

/** Properties by their flat name, such as `a.b` or `list[0]`, in the order of their config. */
export type SpringProperties = ReadonlyMap<string, JsonValue>;

/** Spring's relaxed binding treats `maxSize`, `max-size` and `max_size` as one name. Keys in brackets are exact. */
export const relaxedName = (name: string): string =>
  name.replace(/\[[^\]]*\]?|[^[]+/g, (part) => (part.startsWith('[') ? part : part.toLowerCase().replace(/[-_]/g, '')));

/**
 * Flattens a config as Spring flattens a YAML document. A field name that starts with `[` is appended without a dot, so
 * YAML's numeric key `404` is the field `[404]`. Null and an empty list become an empty string, an empty object is
 * omitted, and content that is not an object is named `document`.
 */
export function flattenProperties(content: JsonValue, budget = new SizeBudget()): SpringProperties {
  const properties = new Map<string, JsonValue>();
  visitProperties(content, (name, value) => {
    budget.addProperty(name);
    properties.set(name, value);
  });
  return properties;
}

/** The first source that has a property wins. */
export function mergeProperties(sources: readonly Iterable<readonly [string, JsonValue]>[]): SpringProperties {
  const properties = new Map<string, JsonValue>();
  for (const source of sources.toReversed()) for (const [name, value] of source) properties.set(name, value);
  return properties;
}

/** Returns the text that a field adds to the property name of its parent. */
export const suffixOfField = (parentName: string, field: string): string =>
  parentName === '' || field.startsWith('[') ? field : `.${field}`;

export const rootNameOf = (content: JsonValue): string => (isJsonObject(content) ? '' : 'document');

function visitProperties(content: JsonValue, onProperty: (name: string, value: JsonValue) => void): void {
  const visit = (name: string, value: JsonValue): void => {
    if (isJsonObject(value)) {
      for (const [field, child] of Object.entries(value)) visit(name + suffixOfField(name, field), child);
    } else if (isJsonArray(value) && value.length > 0) {
      for (const [index, item] of value.entries()) visit(`${name}[${index}]`, item);
    } else onProperty(name, servedValueOf(value));
  };
  visit(rootNameOf(content), content);
}

/** Takes a value without children. */
export const servedValueOf = (value: JsonValue): JsonValue => (value === null || isJsonArray(value) ? '' : value);
