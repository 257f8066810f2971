import { compileSchema, type JsonSchema, type SchemaNode } from 'json-schema-library';
import { metadataKeywords } from '@config-guardian/values';
import type { SchemaBundle } from './schema-bundle';
import { writeJson } from '../../json/json-text';
import type { Kind } from '../../json/json-tree';

/** The part of a schema that applies to one value, or undefined if there is nothing a form can use. */
export type Subschema = SchemaNode | undefined;

/** Keywords whose result depends on the value. */
const valueDependentKeywords = [
  '$ref',
  '$dynamicRef',
  '$recursiveRef',
  'allOf',
  'anyOf',
  'oneOf',
  'if',
  'dependencies',
  'dependentSchemas',
];

const isNode = (node: unknown): node is SchemaNode =>
  typeof node === 'object' && node !== null && 'reduceNode' in node && typeof node.reduceNode === 'function';

/**
 * Calls json-schema-library and returns undefined if it throws, because the form can still show a value without its
 * schema.
 */
function tryNode(read: () => unknown): Subschema {
  try {
    const node = read();
    return isNode(node) ? node : undefined;
  } catch {
    return undefined;
  }
}

/** The exact text of large integers in the current form's schema, keyed by the value JavaScript rounds them to. */
const currentExactIntegers = new Map<number, string>();
/** Serializes a value from the schema without losing digits. */
export const toExactJson = (value: unknown): string =>
  writeJson(value, (number) => currentExactIntegers.get(number) ?? String(number));

export function compileBundle({ root, referencedSchemas, exactIntegers = new Map() }: SchemaBundle): Subschema {
  currentExactIntegers.clear();
  for (const [value, token] of exactIntegers) currentExactIntegers.set(value, token);
  return tryNode(() => {
    const node = compileSchema(upgradeDraft(root));
    for (const { uri, schema } of referencedSchemas) node.addRemoteSchema(uri, upgradeDraft(schema) as JsonSchema);
    return node;
  });
}

/**
 * Treats older drafts as draft 2019-09, which has all their keywords. With older drafts, the library does not follow
 * references when it reduces a schema for a value.
 */
function upgradeDraft(schema: JsonSchema | boolean): JsonSchema | boolean {
  if (typeof schema === 'boolean' || !/draft-0[467]/.test(String(schema.$schema))) return schema;
  const { id, $id = id, ...rest } = schema;
  return { ...rest, ...($id !== undefined && { $id }), $schema: 'https://json-schema.org/draft/2019-09/schema' };
}

export const keywordsOf = (subschema: Subschema): JsonSchema =>
  subschema && typeof subschema.schema === 'object' && subschema.schema !== null
    ? (subschema.schema as JsonSchema)
    : {};

/** Maximum length of a reference chain. The limit also stops circular references. */
const maxReferenceHops = 8;
/** Caches reference targets, because the library recompiles a target on every call. */
const targets = new WeakMap<SchemaNode, SchemaNode>();
/** Whether to follow a reference. A sibling `enum` is narrower than the target's, so it takes precedence. */
const shouldFollow = (subschema: SchemaNode): boolean =>
  '$ref' in keywordsOf(subschema) && !('enum' in keywordsOf(subschema));

const annotations: ReadonlySet<string> = new Set(['$ref', '$comment', ...metadataKeywords]);
/** Whether the reference has only annotations as siblings, so that all constraints come from its target. */
const isPlainReference = (subschema: Subschema): boolean =>
  '$ref' in keywordsOf(subschema) && Object.keys(keywordsOf(subschema)).every((keyword) => annotations.has(keyword));

/**
 * Schemas with dangling or circular references. The library follows these until the stack overflows, so each is tried
 * only once.
 */
const unresolvable = new WeakSet<SchemaNode>();

/** Caches `subschemaForValue` by value and by resulting schema, so that equal results are the same object. */
const reducedCache = new WeakMap<SchemaNode, Map<string, Subschema>>();
const maxCacheSize = 200;

/**
 * Resolves the subschema for a value. Equal results are the same object, because a field re-renders when its subschema
 * changes.
 */
export function subschemaForValue(input: Subschema, value: unknown): Subschema {
  const subschema = isPlainReference(input) ? followReference(input) : input;
  if (!subschema || !valueDependentKeywords.some((keyword) => keyword in keywordsOf(subschema))) return subschema;
  const existingCache = reducedCache.get(subschema);
  const cache = existingCache && existingCache.size < maxCacheSize ? existingCache : new Map<string, Subschema>();
  const valueKey = JSON.stringify(value) ?? '';
  if (!cache.has(valueKey)) {
    const reduced = reduceFor(subschema, value);
    const schemaKey = `schema ${JSON.stringify(keywordsOf(reduced))}`;
    const canonical = cache.get(schemaKey) ?? reduced;
    reducedCache.set(subschema, cache.set(schemaKey, canonical).set(valueKey, canonical));
  }
  return cache.get(valueKey);
}

/** Keeps the branches of a schema that match the value. If that fails, tries without a value, then keeps the schema. */
function reduceFor(subschema: SchemaNode, value: unknown): Subschema {
  const reduce = (input: unknown): Subschema =>
    tryNode(() => {
      // The mark stays only if `reduceNode` throws.
      unresolvable.add(subschema);
      const { node } = subschema.reduceNode(input);
      unresolvable.delete(subschema);
      return node;
    });
  if (unresolvable.has(subschema)) return subschema;
  const reduced = reduce(value) ?? (unresolvable.has(subschema) ? subschema : (reduce(undefined) ?? subschema));
  return declaredKinds(reduced).length > 0 ? reduced : (alternativeFor(subschema, value) ?? reduced);
}

/**
 * An invalid value matches no alternative. Fall back to the alternative for its type, merged with the parent's other
 * keywords.
 */
function alternativeFor(subschema: SchemaNode, value: unknown): Subschema {
  const kind = kindOfValue(value);
  const matchingBranch = alternativesIn(subschema).find((branch) =>
    declaredKinds(followReference(branch)).includes(kind),
  );
  if (!matchingBranch) return undefined;
  const { anyOf: _any, oneOf: _one, ...siblings } = keywordsOf(subschema);
  const schema = { ...siblings, ...keywordsOf(matchingBranch) };
  return subschemaForValue(
    tryNode(() => subschema.compileSchema(schema, matchingBranch.evaluationPath, matchingBranch.schemaLocation)),
    value,
  );
}

export function kindOfValue(value: unknown): Kind {
  if (value === null) return 'null';
  return Array.isArray(value) ? 'array' : (typeof value as Kind);
}

/**
 * Resolves a reference and keeps all of its branches, whereas `subschemaForValue` keeps only the matching one. Returns
 * the input if there is no target.
 */
export function followReference(subschema: Subschema): Subschema {
  if (!subschema || !shouldFollow(subschema)) return subschema;
  const cached = targets.get(subschema);
  if (cached) return cached;
  let target: Subschema = subschema;
  for (let steps = 0; target && shouldFollow(target) && steps < maxReferenceHops; steps++) {
    const from = target;
    target = tryNode(() => from.resolveRef());
  }
  targets.set(subschema, target ?? subschema);
  return target ?? subschema;
}

/** Returns the subschema of a field or item. `value` is the containing object or array. */
export function childSubschema(subschema: Subschema, name: string | number, value: unknown): Subschema {
  const declared = typeof name === 'string' ? subschema?.properties?.[name] : undefined;
  return declared ?? multiTypeCatchAll(subschema, name) ?? tryNode(() => subschema?.getNodeChild(name, value).node);
}

/**
 * Returns the catch-all schema (`additionalProperties` or `items`) if its `type` is a list. The library's
 * `getNodeChild` would narrow that list to the current value's type.
 */
function multiTypeCatchAll(subschema: Subschema, name: string | number): Subschema {
  const [specific, catchAll] =
    typeof name === 'string'
      ? [subschema?.patternProperties, subschema?.additionalProperties]
      : [subschema?.prefixItems, subschema?.items];
  return !specific && Array.isArray(keywordsOf(catchAll).type) ? catchAll : undefined;
}

const kindAliases: Readonly<Record<string, Kind>> = { integer: 'number' };

/** The types that the schema declares for a value; empty if it declares none. */
export function declaredKinds(subschema: Subschema): readonly Kind[] {
  const { type, properties, items } = keywordsOf(subschema);
  if (type === undefined && properties) return ['object'];
  if (type === undefined) return items ? ['array'] : [];
  return [...new Set([type].flat().map((name) => kindAliases[String(name)] ?? (String(name) as Kind)))];
}

/** Depth limit, because a schema may be recursive. */
export const maxSchemaDepth = 5;

const isNullSchema = (subschema: Subschema): boolean => declaredKinds(followReference(subschema)).join() === 'null';
const branchesOf = (subschema: Subschema): readonly SchemaNode[] => {
  const resolved = followReference(subschema);
  return resolved?.oneOf ?? resolved?.anyOf ?? [];
};

/** Whether `null` is one of the alternatives, which is how Pydantic writes optional fields. */
export const isNullable = (subschema: Subschema): boolean => branchesOf(subschema).some(isNullSchema);

/** The `oneOf` or `anyOf` alternatives, excluding `null`. */
export const alternativesIn = (subschema: Subschema): readonly SchemaNode[] =>
  branchesOf(subschema).filter((branch) => !isNullSchema(branch));

/** Whether the value must be a number, so that the node rejects a string. */
export function requiresNumber(subschema: Subschema): boolean {
  const alternatives = alternativesIn(subschema).map((branch) => declaredKinds(followReference(branch)));
  const allHaveTypes = alternatives.length > 0 && alternatives.every((kinds) => kinds.length > 0);
  const allowed = allHaveTypes ? alternatives.flat() : declaredKinds(subschemaForValue(subschema, 'a text'));
  return allowed.includes('number') && !allowed.includes('string');
}

export interface Choice {
  /** The value as JSON. */
  readonly text: string;
  readonly label: string;
}

/** The allowed values, if the schema lists them. */
export function choicesIn(subschema: Subschema, depth = 0): readonly Choice[] | undefined {
  const { enum: values, oneOf, anyOf } = keywordsOf(followReference(subschema));
  const [nonNullBranch, ...otherBranches] = isNullable(subschema) ? alternativesIn(subschema) : [];
  if (nonNullBranch && otherBranches.length === 0) {
    const choices = depth > maxSchemaDepth ? undefined : choicesIn(nonNullBranch, depth + 1);
    return choices && [...choices, choiceOf(null)];
  }
  if (Array.isArray(values) && values.length > 0) return values.map((value) => choiceOf(value));
  const branches: unknown = oneOf ?? anyOf;
  if (!Array.isArray(branches) || branches.length < 2) return undefined;
  const isConstant = (branch: unknown): branch is { const: unknown; title?: string } =>
    typeof branch === 'object' && branch !== null && 'const' in branch;
  return branches.every(isConstant) ? branches.map((branch) => choiceOf(branch.const, branch.title)) : undefined;
}

const choiceOf = (value: unknown, title?: string): Choice => ({
  text: toExactJson(value),
  label: title ?? (typeof value === 'string' ? value || '(empty)' : toExactJson(value)),
});

/**
 * Every value that a schema mentions: the allowed values, or else its default and examples, including those of its
 * branches.
 */
export function valuesIn(subschema: Subschema, depth = 0): readonly Choice[] {
  const resolved = followReference(subschema);
  const enumerated = choicesIn(resolved);
  if (enumerated) return enumerated;
  const { const: constant, default: defaultValue, examples } = keywordsOf(resolved);
  const kinds = declaredKinds(resolved);
  const mentioned: readonly unknown[] = [
    constant,
    defaultValue,
    ...(Array.isArray(examples) ? (examples as readonly unknown[]) : []),
    ...(kinds.includes('boolean') ? [true, false] : []),
    ...(kinds.includes('null') ? [null] : []),
  ];
  const branches =
    depth > maxSchemaDepth ? [] : [resolved?.allOf, resolved?.anyOf, resolved?.oneOf].flatMap((each) => each ?? []);
  const all = [
    ...mentioned.filter((value) => value !== undefined).map((value) => choiceOf(value)),
    ...branches.flatMap((branch) => valuesIn(branch, depth + 1)),
  ];
  return [...new Map(all.map((choice) => [choice.text, choice])).values()];
}
