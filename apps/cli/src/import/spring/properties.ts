// Spring's flat properties: how one source overrides another, and how they become the content of a config.
import { referencedSecretName, setOwnField, templateText } from '@config-guardian/values';
import type { JsonObject, JsonValue } from '@config-guardian/values';

export interface Property {
  /** A scalar, an empty list, or a reference to a secret. */
  readonly value: JsonValue;
  readonly line: number;
}

/** One document of a YAML or .properties file. */
export interface ParsedDocument {
  readonly properties: ReadonlyMap<string, Property>;
  /** The lines of comments, by the name of the property or parent that they describe. */
  readonly comments: ReadonlyMap<string, readonly string[]>;
}

export interface ParsedFile {
  readonly documents: readonly ParsedDocument[];
  readonly notes: readonly { readonly kind: 'decision' | 'warning'; readonly line: number; readonly message: string }[];
}

export const childName = (parent: string, field: string): string =>
  parent === '' || field.startsWith('[') ? parent + field : `${parent}.${field}`;

/** Spring's relaxed binding treats `maxSize`, `max-size` and `max_size` as one name. Keys in brackets are exact. */
export const relaxedName = (name: string): string =>
  name.replace(/\[[^\]]*\]|[^[]+/g, (part) => (part.startsWith('[') ? part : part.toLowerCase().replace(/[-_]/g, '')));

/**
 * Returns a test for the properties of `lower` that `higher` overrides. Spring binds a list from one source only, so a
 * list overrides every item of another list. It may also be written as a single comma-separated value.
 */
export function overriddenBy(higher: Iterable<string>, lower: Iterable<string>): (name: string) => boolean {
  const higherNames = new Set([...higher].map(relaxedName));
  const [higherLists, lowerLists] = [listNamesIn(higherNames), listNamesIn([...lower].map(relaxedName))];
  const isReplaced = (list: string): boolean =>
    lowerLists.has(list) && (higherLists.has(list) || higherNames.has(list));
  const isOverridden = (name: string): boolean =>
    higherNames.has(name) ||
    higherLists.has(name) ||
    [...name.matchAll(/\[\d+\]/g)].some(({ index }) => isReplaced(name.slice(0, index)));
  return (name) => isOverridden(relaxedName(name));
}

/** A list starts at index 0. Other numbers in brackets are the keys of a map, which Spring merges across sources. */
const listNamesIn = (names: Iterable<string>): ReadonlySet<string> =>
  new Set([...names].flatMap((name) => [...name.matchAll(/\[0\]/g)].map(({ index }) => name.slice(0, index))));

export function removeOverridden(lower: Map<string, unknown>, higher: ReadonlyMap<string, unknown>): void {
  const isOverridden = overriddenBy(higher.keys(), lower.keys());
  for (const name of lower.keys()) if (isOverridden(name)) lower.delete(name);
}

/**
 * Merges `higher` into `lower`, so that a service binds the same values from the result as from both. Spring fills a map
 * from the highest source down, so the properties of `higher` come first.
 */
export function overlay<Value>(lower: Map<string, Value>, higher: ReadonlyMap<string, Value>): void {
  removeOverridden(lower, higher);
  const merged = [...higher, ...lower];
  lower.clear();
  for (const [name, value] of merged) lower.set(name, value);
}

interface NameTree {
  value?: JsonValue;
  readonly children: Map<string, NameTree>;
}

/** The inverse of `flattenProperties`. Names that cannot nest, such as `a.b` next to `a`, stay dotted. */
export function nestProperties(properties: ReadonlyMap<string, Pick<Property, 'value'>>): JsonObject {
  const root: NameTree = { children: new Map() };
  for (const [name, { value }] of properties) {
    let node = root;
    for (const field of splitName(name)) {
      const child = node.children.get(field) ?? { children: new Map() };
      node.children.set(field, child);
      node = child;
    }
    node.value = value;
  }
  return toObject(root);
}

export function splitName(name: string): readonly string[] {
  // Nested loggers would change their paths and types whenever a parent logger is added or removed.
  const [, logger] = /^logging\.level\.([^[]+)$/.exec(name) ?? [];
  if (logger !== undefined) return ['logging', 'level', logger];
  const fields = name.match(/\[[^\]]*\]|[^.[]+/g) ?? [];
  return name !== '' && fields.reduce(childName, '') === name ? fields : [name];
}

function toObject({ children }: NameTree): JsonObject {
  const object: Record<string, JsonValue> = {};
  for (const [field, child] of children) {
    if (canNest(child)) {
      setOwnField(object, field, toValue(child));
      continue;
    }
    if (child.value !== undefined) setOwnField(object, field, child.value);
    for (const [name, value] of Object.entries(toObject(child))) setOwnField(object, childName(field, name), value);
  }
  return object;
}

function toValue(node: NameTree): JsonValue {
  if (node.value !== undefined) return node.value;
  const items = Array.from({ length: node.children.size }, (_, index) => node.children.get(`[${index}]`));
  return items.every((item): item is NameTree => item !== undefined && canNest(item))
    ? items.map(toValue)
    : toObject(node);
}

/** A value cannot have fields, and an object whose only field is `$secret` or `$template` would become a reference. */
function canNest({ value, children }: NameTree): boolean {
  if (value !== undefined) return children.size === 0;
  const fields = Object.fromEntries([...children].map(([field, child]) => [field, child.value ?? null]));
  return referencedSecretName(fields) === undefined && templateText(fields) === undefined;
}
