import {
  canonicalText,
  getOwnField,
  isJsonArray,
  isJsonObject,
  type JsonObject,
  type JsonValue,
} from '@config-guardian/values';
import { type Dialect, dialectOf } from './dialect';
import type { Draft } from './validation.types';

export interface SchemaWithDraft {
  readonly draft: Draft;
  readonly content: JsonValue;
}

/**
 * Returns whether `after` accepts everything that `before` does. The check is conservative: false can also mean
 * "unknown".
 * Referenced schemas may be relaxed at the same time, but not tightened. A `$ref` is therefore allowed only where
 * relaxing its target relaxes the whole schema, so not under `not`, `oneOf`, `if` and similar keywords. Comparing a
 * schema with itself checks that all of its references are in such positions.
 */
export function isWiderSchema(before: SchemaWithDraft, after: SchemaWithDraft): boolean {
  if (before.draft !== after.draft || dependsOnContext(before.content) || dependsOnContext(after.content)) return false;
  const dialect = dialectOf(before.draft);
  const idOf = ({ content }: SchemaWithDraft): JsonValue | undefined =>
    isJsonObject(content) ? getOwnField(content, dialect.idKeyword) : undefined;
  return isSame(idOf(before), idOf(after)) && isWider(before.content, after.content, dialect);
}

/** With these keywords, the meaning of a subschema depends on its context. */
const contextKeywords = new Set([
  '$anchor',
  '$dynamicAnchor',
  '$dynamicRef',
  '$recursiveAnchor',
  '$recursiveRef',
  'unevaluatedItems',
  'unevaluatedProperties',
]);
/** Matches a reference to a whole schema or to one of its definitions, whose locations are stable. */
const plainReference = /^[^#]*(?:#(?:\/(?:\$defs|definitions)\/[^/]+)?)?$/;

function dependsOnContext(value: JsonValue, isRoot = true): boolean {
  if (isJsonArray(value)) return value.some((item) => dependsOnContext(item, false));
  if (!isJsonObject(value)) return false;
  return Object.entries(value).some(
    ([name, fieldValue]) =>
      contextKeywords.has(name) ||
      (!isRoot && (name === '$id' || name === 'id') && typeof fieldValue === 'string') ||
      (name === '$ref' && typeof fieldValue === 'string' && !plainReference.test(fieldValue)) ||
      dependsOnContext(fieldValue, false),
  );
}

const textOf = (value: JsonValue | undefined): string => (value === undefined ? '' : canonicalText(value));
const isSame = (before: JsonValue | undefined, after: JsonValue | undefined): boolean =>
  textOf(before) === textOf(after);

const definitionKeywords = ['$defs', 'definitions'];

/** Drops the keywords that have no effect in this draft. */
function effectiveKeywords(schema: JsonValue, { keywords, ignoresRefSiblings }: Dialect): JsonObject {
  if (!isJsonObject(schema)) return {};
  const hasOnlyRef = ignoresRefSiblings && getOwnField(schema, '$ref') !== undefined;
  const hasEffect = (name: string): boolean =>
    name === '$ref' || definitionKeywords.includes(name) || (!hasOnlyRef && keywords.has(name));
  return Object.fromEntries(Object.entries(schema).filter(([name]) => hasEffect(name)));
}

function isWider(before: JsonValue, after: JsonValue, dialect: Dialect): boolean {
  if (after === true || before === false) return true;
  if (after === false) return false;
  const [previous, next] = [effectiveKeywords(before, dialect), effectiveKeywords(after, dialect)];
  // Every constraint of the new schema must follow from the old schema.
  return Object.keys(next).every((keyword) =>
    (rules.get(keyword) ?? requireUnchanged(keyword))({ previous, next, dialect }),
  );
}

interface SchemaPair {
  readonly previous: JsonObject;
  readonly next: JsonObject;
  readonly dialect: Dialect;
}
/** Returns whether one keyword of `next` is certain to accept every value that the schema `previous` accepts. */
type Rule = (pair: SchemaPair) => boolean;

/**
 * Requires a group of interdependent keywords to be unchanged and free of references, which could tighten the schema.
 */
const requireUnchanged =
  (...keywords: readonly string[]): Rule =>
  ({ previous, next }) =>
    keywords.every((name) => {
      const text = textOf(getOwnField(next, name));
      return text === textOf(getOwnField(previous, name)) && !text.includes('"$ref"');
    });

const limitRule =
  (keyword: string, isLooser: (previous: number, next: number) => boolean): Rule =>
  ({ previous, next }) => {
    const [before, after] = [getOwnField(previous, keyword), getOwnField(next, keyword)];
    return (
      isSame(before, after) || (typeof before === 'number' && typeof after === 'number' && isLooser(before, after))
    );
  };

function toArray(value: JsonValue | undefined): readonly JsonValue[] {
  if (value === undefined) return [];
  return isJsonArray(value) ? value : [value];
}

const choicesOf = (schema: JsonObject, keyword: string): readonly string[] | undefined => {
  const value = getOwnField(schema, keyword);
  return value === undefined ? undefined : (keyword === 'const' ? [value] : toArray(value)).map(textOf);
};

const includesChoices =
  (keyword: string): Rule =>
  ({ previous, next }) => {
    const before = choicesOf(previous, 'const') ?? choicesOf(previous, 'enum');
    const after = choicesOf(next, keyword);
    return before?.every((choice) => after?.includes(choice)) === true;
  };

const includesTypes: Rule = ({ previous, next }) => {
  const [before, after] = [toArray(getOwnField(previous, 'type')), toArray(getOwnField(next, 'type'))];
  return (
    before.length > 0 &&
    before.every((type) => after.includes(type) || (type === 'integer' && after.includes('number')))
  );
};

const requiresNoNewFields: Rule = ({ previous, next }) => {
  const before = toArray(getOwnField(previous, 'required'));
  return toArray(getOwnField(next, 'required')).every((name) => before.includes(name));
};

/** Compares by position, because references may point to an index. */
const isEachWider = (before: readonly JsonValue[], after: readonly JsonValue[], dialect: Dialect): boolean =>
  before.every((subschema, index) => index >= after.length || isWider(subschema, after[index] ?? true, dialect));

const allOfRule: Rule = ({ previous, next, dialect }) => {
  const [before, after] = [toArray(getOwnField(previous, 'allOf')), toArray(getOwnField(next, 'allOf'))];
  return after.length <= before.length && isEachWider(before, after, dialect);
};

const anyOfRule: Rule = ({ previous, next, dialect }) => {
  const [before, after] = [toArray(getOwnField(previous, 'anyOf')), toArray(getOwnField(next, 'anyOf'))];
  return before.length > 0 && before.length <= after.length && isEachWider(before, after, dialect);
};

const subschemasOf = (schema: JsonObject, keyword: string): JsonObject => {
  const subschemas = getOwnField(schema, keyword);
  return isJsonObject(subschemas) ? subschemas : {};
};

const namedSchemasRule =
  (keyword: string): Rule =>
  ({ previous, next, dialect }) => {
    const [before, after] = [subschemasOf(previous, keyword), subschemasOf(next, keyword)];
    return Object.entries(after).every(([name, subschema]) => {
      const oldSchema = getOwnField(before, name);
      return oldSchema === undefined || isWider(oldSchema, subschema, dialect);
    });
  };

/** A field that one schema does not list falls under its `additionalProperties`. */
const propertiesRule: Rule = ({ previous, next, dialect }) => {
  const [patterns, nextPatterns] = [
    subschemasOf(previous, 'patternProperties'),
    subschemasOf(next, 'patternProperties'),
  ];
  if (!isSame(Object.keys(patterns).sort(), Object.keys(nextPatterns).sort())) return false;
  if (!namedSchemasRule('patternProperties')({ previous, next, dialect })) return false;
  const [additional, nextAdditional] = [previous, next].map(
    (schema) => getOwnField(schema, 'additionalProperties') ?? true,
  );
  if (!isWider(additional ?? true, nextAdditional ?? true, dialect)) return false;
  const [before, after] = [subschemasOf(previous, 'properties'), subschemasOf(next, 'properties')];
  return [...new Set([...Object.keys(before), ...Object.keys(after)])].every((name) => {
    const [oldSchema, newSchema] = [getOwnField(before, name), getOwnField(after, name)];
    // A field that one side does not list could fall under a pattern instead, so the result is unknown.
    if ((oldSchema === undefined || newSchema === undefined) && Object.keys(patterns).length > 0) return false;
    return isWider(oldSchema ?? additional ?? true, newSchema ?? nextAdditional ?? true, dialect);
  });
};

/** Returns the tuple item schemas and the schema for all remaining items. */
function itemsOf(schema: JsonObject): readonly [tuple: readonly JsonValue[], rest: JsonValue] {
  const items = getOwnField(schema, 'items');
  if (isJsonArray(items)) return [items, getOwnField(schema, 'additionalItems') ?? true];
  return [toArray(getOwnField(schema, 'prefixItems')), items ?? true];
}

const itemsRule: Rule = ({ previous, next, dialect }) => {
  const [[tuple, rest], [nextTuple, nextRest]] = [itemsOf(previous), itemsOf(next)];
  return (
    tuple.length === nextTuple.length && isEachWider(tuple, nextTuple, dialect) && isWider(rest, nextRest, dialect)
  );
};

const rulesFor = (keywords: readonly string[], rule: (keyword: string) => Rule): readonly (readonly [string, Rule])[] =>
  keywords.map((keyword) => [keyword, rule(keyword)]);
const groupRules = (...keywords: readonly string[]) => rulesFor(keywords, () => requireUnchanged(...keywords));

/** Keywords that are not listed here must be unchanged. */
const rules: ReadonlyMap<string, Rule> = new Map([
  ...rulesFor(['maximum', 'exclusiveMaximum', 'maxLength', 'maxItems', 'maxProperties'], (keyword) =>
    limitRule(keyword, (previous, next) => previous <= next),
  ),
  ...rulesFor(['minimum', 'exclusiveMinimum', 'minLength', 'minItems', 'minProperties'], (keyword) =>
    limitRule(keyword, (previous, next) => previous >= next),
  ),
  ...rulesFor(['enum', 'const'], includesChoices),
  ...rulesFor(['type'], () => includesTypes),
  ...rulesFor(['required'], () => requiresNoNewFields),
  ...rulesFor(['allOf'], () => allOfRule),
  ...rulesFor(['anyOf'], () => anyOfRule),
  ...rulesFor(['properties', 'patternProperties', 'additionalProperties'], () => propertiesRule),
  ...rulesFor(['items', 'prefixItems', 'additionalItems'], () => itemsRule),
  ...rulesFor(definitionKeywords, namedSchemasRule),
  ...rulesFor(
    ['$ref'],
    (keyword) =>
      ({ previous, next }) =>
        isSame(getOwnField(previous, keyword), getOwnField(next, keyword)),
  ),
  ...groupRules('if', 'then', 'else'),
  ...groupRules('contains', 'minContains', 'maxContains'),
]);
