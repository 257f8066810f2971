import type { JsonSchema, SchemaNode } from 'json-schema-library';
import { compileSchema } from 'json-schema-library';
import type { SchemaBundle } from '../document/schema-bundle';
import { writeJson } from '../json/json-text';
import type { Kind } from '../json/json-tree';

/** The part of a schema that applies to one value, or undefined if there is nothing a form can use. */
export type Rules = SchemaNode | undefined;

/** Keywords whose result depends on the value. */
const depending = [
  ...['$ref', '$dynamicRef', '$recursiveRef', 'allOf', 'anyOf', 'oneOf', 'if'],
  ...['dependencies', 'dependentSchemas'],
];

const isNode = (node: unknown): node is SchemaNode =>
  typeof node === 'object' && node !== null && 'reduceNode' in node && typeof node.reduceNode === 'function';

/** Returns undefined if the library fails, because the form can still show a value without its schema. */
function attempt(read: () => unknown): Rules {
  try {
    const node = read();
    return isNode(node) ? node : undefined;
  } catch {
    return undefined;
  }
}

/** The exact text of large integers in the current form's schema, keyed by the value JavaScript rounds them to. */
const exact = new Map<number, string>();
/** Serializes a value from the schema without losing digits. */
export const toText = (value: unknown): string => writeJson(value, (number) => exact.get(number) ?? String(number));

export function rulesOf({ root, others, rounded = new Map() }: SchemaBundle): Rules {
  exact.clear();
  for (const [value, token] of rounded) exact.set(value, token);
  return attempt(() => {
    const node = compileSchema(asCurrent(root));
    for (const { uri, schema } of others) node.addRemoteSchema(uri, asCurrent(schema) as JsonSchema);
    return node;
  });
}

/**
 * Treats older drafts as draft 2019-09, which has all their keywords. With older drafts, the library does not follow
 * references when it reduces a schema for a value.
 */
function asCurrent(schema: JsonSchema | boolean): JsonSchema | boolean {
  if (typeof schema === 'boolean' || !/draft-0[467]/.test(String(schema.$schema))) return schema;
  const { id, $id = id, ...rest } = schema;
  return { ...rest, ...($id !== undefined && { $id }), $schema: 'https://json-schema.org/draft/2019-09/schema' };
}

export const schemaIn = (rules: Rules): JsonSchema =>
  rules && typeof rules.schema === 'object' && rules.schema !== null ? (rules.schema as JsonSchema) : {};

/** Maximum length of a reference chain. The limit also stops circular references. */
const mostReferences = 8;
/** Caches reference targets, because the library recompiles a target on every call. */
const targets = new WeakMap<SchemaNode, SchemaNode>();
/** Whether to follow a reference. A sibling `enum` is narrower than the target's, so it takes precedence. */
const leadsOn = (rules: SchemaNode): boolean => '$ref' in schemaIn(rules) && !('enum' in schemaIn(rules));

const annotations: ReadonlySet<string> = new Set([
  ...['$ref', '$comment', 'title', 'description', 'default', 'examples', 'deprecated', 'readOnly', 'writeOnly'],
]);
/** Whether the reference has only annotations as siblings, so that all constraints come from its target. */
const isPlainReference = (rules: Rules): boolean =>
  '$ref' in schemaIn(rules) && Object.keys(schemaIn(rules)).every((keyword) => annotations.has(keyword));

/**
 * Schemas with dangling or circular references. The library follows these until the stack overflows, so each is tried
 * only once.
 */
const endless = new WeakSet<SchemaNode>();

/** Caches `subschemaForValue` by value and by resulting schema, so that equal results are the same object. */
const outcomes = new WeakMap<SchemaNode, Map<string, Rules>>();
const mostOutcomes = 200;

/**
 * Resolves the subschema for a value. Equal results are the same object, because a field re-renders when its subschema
 * changes.
 */
export function rulesForValue(from: Rules, value: unknown): Rules {
  const rules = isPlainReference(from) ? followReference(from) : from;
  if (!rules || !depending.some((keyword) => keyword in schemaIn(rules))) return rules;
  const known = outcomes.get(rules);
  const found = known && known.size < mostOutcomes ? known : new Map<string, Rules>();
  const text = JSON.stringify(value) ?? '';
  if (!found.has(text)) {
    const reduced = reduceFor(rules, value);
    const schema = `rules ${JSON.stringify(schemaIn(reduced))}`;
    const same = found.get(schema) ?? reduced;
    outcomes.set(rules, found.set(schema, same).set(text, same));
  }
  return found.get(text);
}

function reduceFor(rules: SchemaNode, value: unknown): Rules {
  const reduce = (of: unknown): Rules =>
    attempt(() => {
      endless.add(rules);
      const { node } = rules.reduceNode(of);
      endless.delete(rules);
      return node;
    });
  if (endless.has(rules)) return rules;
  const reduced = reduce(value) ?? (endless.has(rules) ? rules : (reduce(undefined) ?? rules));
  return kindsIn(reduced).length > 0 ? reduced : (alternativeFor(rules, value) ?? reduced);
}

/**
 * An invalid value matches no alternative. Fall back to the alternative for its type, merged with the parent's other
 * keywords.
 */
function alternativeFor(rules: SchemaNode, value: unknown): Rules {
  const kind = kindOfValue(value);
  const found = alternativesIn(rules).find((branch) => kindsIn(followReference(branch)).includes(kind));
  if (!found) return undefined;
  const { anyOf: _any, oneOf: _one, ...texts } = schemaIn(rules);
  const schema = { ...texts, ...schemaIn(found) };
  return rulesForValue(
    attempt(() => rules.compileSchema(schema, found.evaluationPath, found.schemaLocation)),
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
export function followReference(rules: Rules): Rules {
  if (!rules || !leadsOn(rules)) return rules;
  const known = targets.get(rules);
  if (known) return known;
  let target: Rules = rules;
  for (let steps = 0; target && leadsOn(target) && steps < mostReferences; steps++) {
    const from = target;
    target = attempt(() => from.resolveRef());
  }
  targets.set(rules, target ?? rules);
  return target ?? rules;
}

/** Returns the subschema of a field or item. `value` is the containing object or array. */
export function innerRules(rules: Rules, name: string | number, value: unknown): Rules {
  const known = typeof name === 'string' ? rules?.properties?.[name] : undefined;
  return known ?? withSeveralTypes(rules, name) ?? attempt(() => rules?.getNodeChild(name, value).node);
}

/** The schema of all other fields or items, if it lists types. `getNodeChild` would keep only the current value's type. */
function withSeveralTypes(rules: Rules, name: string | number): Rules {
  const [specific, rest] =
    typeof name === 'string'
      ? [rules?.patternProperties, rules?.additionalProperties]
      : [rules?.prefixItems, rules?.items];
  return !specific && Array.isArray(schemaIn(rest).type) ? rest : undefined;
}

const kinds: Readonly<Record<string, Kind>> = { integer: 'number' };

/** The types that the schema declares for a value; empty if it declares none. */
export function kindsIn(rules: Rules): readonly Kind[] {
  const { type, properties, items } = schemaIn(rules);
  const told = type === undefined ? (properties ? ['object'] : items ? ['array'] : []) : [type].flat();
  return [...new Set(told.map((name) => kinds[String(name)] ?? (String(name) as Kind)))];
}

/** Depth limit, because a schema may be recursive. */
export const mostLevels = 5;

const isNothing = (rules: Rules): boolean => kindsIn(followReference(rules)).join() === 'null';
const branchesOf = (rules: Rules): readonly SchemaNode[] => {
  const own = followReference(rules);
  return own?.oneOf ?? own?.anyOf ?? [];
};

/** Whether `null` is one of the alternatives, which is how Pydantic writes optional fields. */
export const mayBeNothing = (rules: Rules): boolean => branchesOf(rules).some(isNothing);

/** The `oneOf` or `anyOf` alternatives, excluding `null`. */
export const alternativesIn = (rules: Rules): readonly SchemaNode[] =>
  branchesOf(rules).filter((branch) => !isNothing(branch));

/** Whether the value must be a number, so that the node rejects a string. */
export function refusesText(rules: Rules): boolean {
  const alternatives = alternativesIn(rules).map((branch) => kindsIn(followReference(branch)));
  const areTold = alternatives.length > 0 && alternatives.every((kinds) => kinds.length > 0);
  const allowed = areTold ? alternatives.flat() : kindsIn(rulesForValue(rules, 'a text'));
  return allowed.includes('number') && !allowed.includes('string');
}

export interface Choice {
  /** The value as JSON. */
  readonly text: string;
  readonly label: string;
}

/** The allowed values, if the schema lists them. */
export function choicesIn(rules: Rules, depth = 0): readonly Choice[] | undefined {
  const { enum: values, oneOf, anyOf } = schemaIn(followReference(rules));
  const [other, ...more] = mayBeNothing(rules) ? alternativesIn(rules) : [];
  if (other && more.length === 0) {
    const choices = depth > mostLevels ? undefined : choicesIn(other, depth + 1);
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
  text: toText(value),
  label: title ?? (typeof value === 'string' ? value || '(empty)' : toText(value)),
});

/**
 * Every value that a schema mentions: the allowed values, or else its default and examples, including those of its
 * branches.
 */
export function valuesIn(rules: Rules, depth = 0): readonly Choice[] {
  const own = followReference(rules);
  const counted = choicesIn(own);
  if (counted) return counted;
  const { const: only, default: usual, examples } = schemaIn(own);
  const kinds = kindsIn(own);
  const named: readonly unknown[] = [
    ...[only, usual, ...(Array.isArray(examples) ? (examples as readonly unknown[]) : [])],
    ...(kinds.includes('boolean') ? [true, false] : []),
    ...(kinds.includes('null') ? [null] : []),
  ];
  const branches = depth > mostLevels ? [] : [own?.allOf, own?.anyOf, own?.oneOf].flatMap((each) => each ?? []);
  const all = [
    ...named.filter((value) => value !== undefined).map((value) => choiceOf(value)),
    ...branches.flatMap((branch) => valuesIn(branch, depth + 1)),
  ];
  return [...new Map(all.map((choice) => [choice.text, choice])).values()];
}
