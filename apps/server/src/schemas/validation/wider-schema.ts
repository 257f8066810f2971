import { canonicalText, isJsonArray, isJsonObject, member } from '@config-guardian/values';
import type { JsonObject, JsonValue } from '@config-guardian/values';
import type { Dialect } from './dialect';
import { dialectOf } from './dialect';
import type { Draft } from './validation.types';

export interface DraftedSchema {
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
export function isWiderSchema(before: DraftedSchema, after: DraftedSchema): boolean {
  if (before.draft !== after.draft || dependsOnContext(before.content) || dependsOnContext(after.content)) return false;
  const dialect = dialectOf(before.draft);
  const idOf = ({ content }: DraftedSchema): JsonValue | undefined =>
    isJsonObject(content) ? member(content, dialect.idKeyword) : undefined;
  return isSame(idOf(before), idOf(after)) && isWider(before.content, after.content, dialect);
}

/** With these keywords, the meaning of a subschema depends on its context. */
const contextKeywords = new Set([
  ...['$anchor', '$dynamicAnchor', '$dynamicRef', '$recursiveAnchor', '$recursiveRef'],
  ...['unevaluatedItems', 'unevaluatedProperties'],
]);
/** Matches a reference to a whole schema or to one of its definitions, whose locations are stable. */
const plainReference = /^[^#]*(?:#(?:\/(?:\$defs|definitions)\/[^/]+)?)?$/;

function dependsOnContext(value: JsonValue, isRoot = true): boolean {
  if (isJsonArray(value)) return value.some((item) => dependsOnContext(item, false));
  if (!isJsonObject(value)) return false;
  return Object.entries(value).some(
    ([name, part]) =>
      contextKeywords.has(name) ||
      (!isRoot && (name === '$id' || name === 'id') && typeof part === 'string') ||
      (name === '$ref' && typeof part === 'string' && !plainReference.test(part)) ||
      dependsOnContext(part, false),
  );
}

const textOf = (value: JsonValue | undefined): string => (value === undefined ? '' : canonicalText(value));
const isSame = (before: JsonValue | undefined, after: JsonValue | undefined): boolean =>
  textOf(before) === textOf(after);

const definitions = ['$defs', 'definitions'];

/** Drops the keywords that have no effect in this draft. */
function effective(schema: JsonValue, { keywords, refStandsAlone }: Dialect): JsonObject {
  if (!isJsonObject(schema)) return {};
  const isAlone = refStandsAlone && member(schema, '$ref') !== undefined;
  const counts = (name: string): boolean =>
    name === '$ref' || definitions.includes(name) || (!isAlone && keywords.has(name));
  return Object.fromEntries(Object.entries(schema).filter(([name]) => counts(name)));
}

function isWider(before: JsonValue, after: JsonValue, dialect: Dialect): boolean {
  if (after === true || before === false) return true;
  if (after === false) return false;
  const [held, next] = [effective(before, dialect), effective(after, dialect)];
  // Every constraint of the new schema must follow from the old one.
  return Object.keys(next).every((keyword) => (rules.get(keyword) ?? onlySame(keyword))({ held, next, dialect }));
}

interface Pair {
  readonly held: JsonObject;
  readonly next: JsonObject;
  readonly dialect: Dialect;
}
type Rule = (pair: Pair) => boolean;

/**
 * Requires a group of interdependent keywords to be unchanged and free of references, which could tighten the schema.
 */
const onlySame =
  (...keywords: readonly string[]): Rule =>
  ({ held, next }) =>
    keywords.every((name) => {
      const text = textOf(member(next, name));
      return text === textOf(member(held, name)) && !text.includes('"$ref"');
    });

const limit =
  (keyword: string, isLooser: (held: number, next: number) => boolean): Rule =>
  ({ held, next }) => {
    const [before, after] = [member(held, keyword), member(next, keyword)];
    return (
      isSame(before, after) || (typeof before === 'number' && typeof after === 'number' && isLooser(before, after))
    );
  };

const listed = (value: JsonValue | undefined): readonly JsonValue[] =>
  isJsonArray(value) ? value : value === undefined ? [] : [value];

const choicesOf = (schema: JsonObject, keyword: string): readonly string[] | undefined => {
  const value = member(schema, keyword);
  return value === undefined ? undefined : (keyword === 'const' ? [value] : listed(value)).map(textOf);
};

const includesChoices =
  (keyword: string): Rule =>
  ({ held, next }) => {
    const before = choicesOf(held, 'const') ?? choicesOf(held, 'enum');
    const after = choicesOf(next, keyword);
    return before?.every((choice) => after?.includes(choice)) === true;
  };

const includesTypes: Rule = ({ held, next }) => {
  const [before, after] = [listed(member(held, 'type')), listed(member(next, 'type'))];
  return (
    before.length > 0 &&
    before.every((type) => after.includes(type) || (type === 'integer' && after.includes('number')))
  );
};

const asksForNoMore: Rule = ({ held, next }) => {
  const before = listed(member(held, 'required'));
  return listed(member(next, 'required')).every((name) => before.includes(name));
};

/** Compares by position, because references may point to an index. */
const eachWider = (before: readonly JsonValue[], after: readonly JsonValue[], dialect: Dialect): boolean =>
  before.every((part, place) => place >= after.length || isWider(part, after[place] ?? true, dialect));

const everyPart: Rule = ({ held, next, dialect }) => {
  const [before, after] = [listed(member(held, 'allOf')), listed(member(next, 'allOf'))];
  return after.length <= before.length && eachWider(before, after, dialect);
};

const someAlternative: Rule = ({ held, next, dialect }) => {
  const [before, after] = [listed(member(held, 'anyOf')), listed(member(next, 'anyOf'))];
  return before.length > 0 && before.length <= after.length && eachWider(before, after, dialect);
};

const partsOf = (schema: JsonObject, keyword: string): JsonObject => {
  const parts = member(schema, keyword);
  return isJsonObject(parts) ? parts : {};
};

const sameNames =
  (keyword: string): Rule =>
  ({ held, next, dialect }) => {
    const [before, after] = [partsOf(held, keyword), partsOf(next, keyword)];
    return Object.entries(after).every(([name, part]) => {
      const known = member(before, name);
      return known === undefined || isWider(known, part, dialect);
    });
  };

/** A field that one schema does not list falls under its `additionalProperties`. */
const members: Rule = ({ held, next, dialect }) => {
  const [patterns, nextPatterns] = [partsOf(held, 'patternProperties'), partsOf(next, 'patternProperties')];
  if (!isSame(Object.keys(patterns).sort(), Object.keys(nextPatterns).sort())) return false;
  if (!sameNames('patternProperties')({ held, next, dialect })) return false;
  const [others, nextOthers] = [held, next].map((schema) => member(schema, 'additionalProperties') ?? true);
  if (!isWider(others ?? true, nextOthers ?? true, dialect)) return false;
  const [before, after] = [partsOf(held, 'properties'), partsOf(next, 'properties')];
  return [...new Set([...Object.keys(before), ...Object.keys(after)])].every((name) => {
    const [known, wanted] = [member(before, name), member(after, name)];
    if ((known === undefined || wanted === undefined) && Object.keys(patterns).length > 0) return false;
    return isWider(known ?? others ?? true, wanted ?? nextOthers ?? true, dialect);
  });
};

/** Returns the tuple item schemas and the schema for all remaining items. */
function itemsOf(schema: JsonObject): readonly [first: readonly JsonValue[], others: JsonValue] {
  const items = member(schema, 'items');
  if (isJsonArray(items)) return [items, member(schema, 'additionalItems') ?? true];
  return [listed(member(schema, 'prefixItems')), items ?? true];
}

const items: Rule = ({ held, next, dialect }) => {
  const [[first, others], [nextFirst, nextOthers]] = [itemsOf(held), itemsOf(next)];
  return (
    first.length === nextFirst.length && eachWider(first, nextFirst, dialect) && isWider(others, nextOthers, dialect)
  );
};

const named = (keywords: readonly string[], rule: (keyword: string) => Rule): readonly (readonly [string, Rule])[] =>
  keywords.map((keyword) => [keyword, rule(keyword)]);
const together = (...keywords: readonly string[]) => named(keywords, () => onlySame(...keywords));

/** Keywords that are not listed here must be unchanged. */
const rules: ReadonlyMap<string, Rule> = new Map([
  ...named(['maximum', 'exclusiveMaximum', 'maxLength', 'maxItems', 'maxProperties'], (keyword) =>
    limit(keyword, (held, next) => held <= next),
  ),
  ...named(['minimum', 'exclusiveMinimum', 'minLength', 'minItems', 'minProperties'], (keyword) =>
    limit(keyword, (held, next) => held >= next),
  ),
  ...named(['enum', 'const'], includesChoices),
  ...named(['type'], () => includesTypes),
  ...named(['required'], () => asksForNoMore),
  ...named(['allOf'], () => everyPart),
  ...named(['anyOf'], () => someAlternative),
  ...named(['properties', 'patternProperties', 'additionalProperties'], () => members),
  ...named(['items', 'prefixItems', 'additionalItems'], () => items),
  ...named(definitions, sameNames),
  ...named(
    ['$ref'],
    (keyword) =>
      ({ held, next }) =>
        isSame(member(held, keyword), member(next, keyword)),
  ),
  ...together('if', 'then', 'else'),
  ...together('contains', 'minContains', 'maxContains'),
]);
