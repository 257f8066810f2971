/// <reference lib="es2024.string" />
import { appendToken, isJsonArray, isJsonObject, longestPart, member, sliceWhole } from '@config-guardian/values';
import type { JsonObject, JsonValue } from '@config-guardian/values';
import { shortenError } from '../../common/problems/input-errors';
import { numberText } from './exact-numbers';
import { compilePattern } from './keyword-semantics';
import type { ValidationError } from './validation.types';

/** A failed keyword, as reported by either engine. */
export interface Failure {
  /** The pointer of the value in the content. */
  readonly pointer: string;
  readonly keyword: string;
  /** The schema object that holds the keyword; undefined for the schema `false`. */
  readonly schema: JsonObject | undefined;
  readonly value: JsonValue;
  /** Set if the name of this member fails, and not its value. */
  readonly memberName?: string;
}

const shownLength = 80;
const shownValues = 20;

/** Returns one error for each correction: every missing or surplus member has its own. */
export function explain(failure: Failure): ValidationError[] {
  // Shortened first, because each of the errors repeats the pointer.
  return explainWhole({ ...failure, pointer: failure.pointer.slice(0, longestPart + 1) }).map(shortenError);
}

function explainWhole(failure: Failure): ValidationError[] {
  const { keyword, schema, value, memberName } = failure;
  const pointer = memberName === undefined ? failure.pointer : appendToken(failure.pointer, memberName);
  const limit = schema === undefined ? undefined : member(schema, keyword);
  const several = schema === undefined ? undefined : explainMembers(failure, schema, limit ?? null);
  if (several) return several;
  const message = describe(keyword, limit ?? null, schema ?? {}, value);
  if (memberName !== undefined)
    return [{ pointer, keyword, message: `the member name ${show(memberName)} ${message}` }];
  return [{ pointer, keyword, message, ...wantedBy(keyword, limit) }];
}

const longestWanted = 200;

/** For pages that say it in words of their own. */
function wantedBy(keyword: string, limit: JsonValue | undefined): Pick<ValidationError, 'types' | 'pattern'> {
  if (keyword === 'type') return { types: isJsonArray(limit) ? strings(limit) : [String(limit)] };
  return keyword === 'pattern' && typeof limit === 'string' && limit.length <= longestWanted ? { pattern: limit } : {};
}

function explainMembers(failure: Failure, schema: JsonObject, limit: JsonValue): ValidationError[] | undefined {
  const { keyword, pointer, value } = failure;
  if (!isJsonObject(value)) return undefined;
  const missing = (names: JsonValue | undefined, because: string): ValidationError[] =>
    strings(names)
      .filter((name) => !Object.hasOwn(value, name))
      .map((name) => ({ pointer, keyword, message: `must have the member ${show(name)}${because}`, missing: name }));
  if (keyword === 'required') return missing(limit, '');
  // A failed dependency on a schema is reported by that schema.
  if (keyword === 'additionalProperties' && limit === false) {
    const accepted = acceptedMembers(schema);
    return surplusMembers(schema, value).map((name) => ({
      pointer: appendToken(pointer, name),
      keyword,
      message: `is not an accepted member; accepted ${accepted}`,
    }));
  }
  if ((keyword === 'dependentRequired' || keyword === 'dependencies') && isJsonObject(limit)) {
    return Object.keys(limit)
      .filter((name) => Object.hasOwn(value, name))
      .flatMap((name) => missing(member(limit, name), `, because it has ${show(name)}`));
  }
  return undefined;
}

function surplusMembers(schema: JsonObject, value: JsonObject): string[] {
  const named = member(schema, 'properties');
  const patterns = member(schema, 'patternProperties');
  const expressions = isJsonObject(patterns) ? Object.keys(patterns).map(compilePattern) : [];
  return Object.keys(value).filter(
    (name) =>
      !(isJsonObject(named) && Object.hasOwn(named, name)) && !expressions.some((expression) => expression.test(name)),
  );
}

function acceptedMembers(schema: JsonObject): string {
  const named = member(schema, 'properties');
  const patterns = member(schema, 'patternProperties');
  const names = isJsonObject(named) ? Object.keys(named) : [];
  const expressions = isJsonObject(patterns) ? Object.keys(patterns) : [];
  if (names.length === 0 && expressions.length === 0) return 'are none';
  const list = names.length > 0 ? `are ${showList(names)}` : '';
  const matching =
    expressions.length > 0 ? `${list ? ' and ' : 'are '}names that match ${expressions.join(' or ')}` : '';
  return list + matching;
}

type Describe = (limit: JsonValue, schema: JsonObject, value: JsonValue) => string;

const descriptions: Readonly<Record<string, Describe>> = {
  type: (limit, _schema, value) =>
    `must be ${orList(isJsonArray(limit) ? strings(limit) : [String(limit)])}, is ${typeName(value)}`,
  enum: (limit, _schema, value) =>
    `must be one of ${strings(limit).slice(0, shownValues).map(shorten).join(', ')}${strings(limit).length > shownValues ? ', ...' : ''}; is ${show(value)}`,
  const: (limit, _schema, value) => `must be ${shorten(String(limit))}, is ${show(value)}`,
  multipleOf: (limit, _schema, value) => `must be a multiple of ${showLimit(limit)}, is ${show(value)}`,
  minimum: (limit, schema, value) =>
    `must be ${member(schema, 'exclusiveMinimum') === true ? 'more than' : 'at least'} ${showLimit(limit)}, is ${show(value)}`,
  maximum: (limit, schema, value) =>
    `must be ${member(schema, 'exclusiveMaximum') === true ? 'less than' : 'at most'} ${showLimit(limit)}, is ${show(value)}`,
  exclusiveMinimum: (limit, schema, value) =>
    `must be more than ${showLimit(limit === true ? (member(schema, 'minimum') ?? null) : limit)}, is ${show(value)}`,
  exclusiveMaximum: (limit, schema, value) =>
    `must be less than ${showLimit(limit === true ? (member(schema, 'maximum') ?? null) : limit)}, is ${show(value)}`,
  minLength: (limit, _schema, value) => `must have at least ${show(limit)} characters, has ${sizeOf(value)}`,
  maxLength: (limit, _schema, value) => `must have at most ${show(limit)} characters, has ${sizeOf(value)}`,
  minItems: (limit, _schema, value) => `must have at least ${show(limit)} items, has ${sizeOf(value)}`,
  maxItems: (limit, _schema, value) => `must have at most ${show(limit)} items, has ${sizeOf(value)}`,
  minProperties: (limit, _schema, value) => `must have at least ${show(limit)} members, has ${sizeOf(value)}`,
  maxProperties: (limit, _schema, value) => `must have at most ${show(limit)} members, has ${sizeOf(value)}`,
  pattern: (limit, _schema, value) => `must match the pattern ${String(limit)}, is ${show(value)}`,
  format: (limit, _schema, value) => `must be a valid ${String(limit)}, is ${show(value)}`,
  uniqueItems: () => 'must have no two equal items',
  contains: (_limit, schema) => `must have ${containsRange(schema)} that match the schema under contains`,
  items: () => 'has more items than are accepted',
  additionalItems: () => 'has more items than are accepted',
  additionalProperties: () => 'has members that are not accepted',
  unevaluatedItems: () => 'has an item that no part of the schema accepts',
  unevaluatedProperties: () => 'has a member that no part of the schema accepts',
  propertyNames: () => 'is not accepted as a member name',
  anyOf: (limit) => `must match at least one of ${sizeOf(limit)} alternatives, matches none`,
  oneOf: (limit) => `must match exactly one of ${sizeOf(limit)} alternatives`,
  not: () => 'must not match the schema under not',
  if: () => 'must match the schema that applies under its condition',
  required: (limit) => `must have the members ${showList(strings(limit))}`,
  'false schema': () => 'is not accepted here: no value is',
};

function describe(keyword: string, limit: JsonValue, schema: JsonObject, value: JsonValue): string {
  const text = Object.hasOwn(descriptions, keyword) ? descriptions[keyword] : undefined;
  return text ? text(limit, schema, value) : `must satisfy ${keyword}`;
}

function containsRange(schema: JsonObject): string {
  const least = member(schema, 'minContains') ?? 1;
  const most = member(schema, 'maxContains');
  return most === undefined ? `at least ${show(least)} items` : `from ${show(least)} to ${show(most)} items`;
}

function typeName(value: JsonValue): string {
  if (value === null) return 'null';
  if (isJsonArray(value)) return 'array';
  if (typeof value === 'number') return Number.isInteger(value) ? 'integer' : 'number';
  return typeof value;
}

function sizeOf(value: JsonValue): number {
  if (typeof value === 'string') return [...value].length;
  if (isJsonArray(value)) return value.length;
  return isJsonObject(value) ? Object.keys(value).length : 0;
}

function strings(value: JsonValue | undefined): string[] {
  return isJsonArray(value) ? value.filter((item) => typeof item === 'string') : [];
}

function orList(names: readonly string[]): string {
  return names.length < 2 ? String(names[0]) : `${names.slice(0, -1).join(', ')} or ${names.at(-1)}`;
}

function showList(names: readonly string[]): string {
  const shown = names.slice(0, shownValues).map(show).join(', ');
  return names.length > shownValues ? `${shown}, ...` : shown;
}

/** Shortens a value for a message. */
function show(value: JsonValue): string {
  if (typeof value === 'object' && value !== null)
    return isJsonArray(value) ? `an array of ${value.length} items` : 'an object';
  return shorten(typeof value === 'number' ? numberText(value) : JSON.stringify(value));
}

/** The limit of a numeric keyword; one without an exact double is a text. */
const showLimit = (limit: JsonValue): string => (typeof limit === 'string' ? shorten(limit) : show(limit));

function shorten(text: string): string {
  return text.length > shownLength ? `${sliceWhole(text, 0, shownLength)}...` : text;
}
