// Spring's flat properties: how one source overrides another, and how they become the content of a config.
import {
  type JsonObject,
  type JsonValue,
  referencedSecretName,
  setOwnField,
  templateText,
} from '@config-guardian/values';
import { relaxedName } from '@config-guardian/protocols';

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
  /** The names of empty maps, which are not imported. Config Server 5 serves them as empty strings. */
  readonly emptyMaps?: readonly string[];
  readonly notes: readonly { readonly kind: 'decision' | 'warning'; readonly line: number; readonly message: string }[];
}

export const childName = (parent: string, field: string): string =>
  parent === '' || field.startsWith('[') ? parent + field : `${parent}.${field}`;

/** Returns the lists that enclose a property, outermost first, and then the property itself. */
const rootsOf = (name: string): readonly string[] => [
  ...[...name.matchAll(/\[\d+\]/g)].map(({ index }) => name.slice(0, index)),
  name,
];

/**
 * Returns a function that finds what `higher` overrides of a property in `lower`: the property, or a list that encloses
 * it. Spring binds a list from one source only, so a list overrides every item of another list. It may also be written
 * as a single comma-separated value.
 */
function overriddenRoots(higher: Iterable<string>, lower: Iterable<string>): (name: string) => string | undefined {
  const higherNames = new Set([...higher].map(relaxedName));
  const [higherLists, lowerLists] = [listNamesIn(higherNames), listNamesIn([...lower].map(relaxedName))];
  return (name) =>
    rootsOf(name).find((root) => {
      const relaxed = relaxedName(root);
      return (root === name || lowerLists.has(relaxed)) && (higherLists.has(relaxed) || higherNames.has(relaxed));
    });
}

/** Returns a test for the properties of `lower` that `higher` overrides. */
export function overriddenBy(higher: Iterable<string>, lower: Iterable<string>): (name: string) => boolean {
  const findRoot = overriddenRoots(higher, lower);
  return (name) => findRoot(name) !== undefined;
}

/** A list starts at index 0. Other numbers in brackets are the keys of a map, which Spring merges across sources. */
const listNamesIn = (names: Iterable<string>): ReadonlySet<string> =>
  new Set([...names].flatMap((name) => [...name.matchAll(/\[0\]/g)].map(({ index }) => name.slice(0, index))));

/** Each overridden name that was kept, with the spelling that overrides it. */
export type Spellings = ReadonlyMap<string, string>;

/**
 * Removes the properties that `higher` overrides. A name in another spelling stays, with the value from `higher`: it may
 * be a map key, and Spring binds `a-b` and `ab` as two entries that both have the value of the highest source.
 */
export function removeOverridden<Value>(lower: Map<string, Value>, higher: ReadonlyMap<string, Value>): Spellings {
  const findRoot = overriddenRoots(higher.keys(), lower.keys());
  const winners = new Map<string, { root: string; rest: string; value: Value }[]>();
  for (const [name, value] of higher)
    for (const root of rootsOf(name)) {
      const group = winners.get(relaxedName(root)) ?? [];
      group.push({ root, rest: name.slice(root.length), value });
      winners.set(relaxedName(root), group);
    }
  const spellings = new Map<string, string>();
  const entries = [...lower];
  lower.clear();
  for (const [name, value] of entries) {
    const root = findRoot(name);
    if (root === undefined) {
      lower.set(name, value);
      continue;
    }
    const replacements = winners.get(relaxedName(root)) ?? [];
    if (spellings.has(root) || replacements.some((winner) => winner.root === root)) continue;
    for (const winner of replacements) {
      lower.set(root + winner.rest, winner.value);
      spellings.set(root, winner.root);
    }
  }
  return spellings;
}

/**
 * Merges `higher` into `lower`, so that a service binds the same values from the result as from both. Spring fills a map
 * from the highest source down, so the properties of `higher` come first.
 */
export function overlay<Value>(lower: Map<string, Value>, higher: ReadonlyMap<string, Value>): Spellings {
  const spellings = removeOverridden(lower, higher);
  const merged = [...higher, ...lower];
  lower.clear();
  for (const [name, value] of merged) lower.set(name, value);
  return spellings;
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
