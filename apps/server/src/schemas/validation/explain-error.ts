/// <reference lib="es2024.string" />
import { appendToken, isJsonArray, isJsonObject, longestPart, member, sliceWhole } from '@config-guardian/values';
import type { JsonObject, JsonValue } from '@config-guardian/values';
import { shortenError } from '../../common/problems/input-errors';
import { numberText } from './exact-numbers';
import { compilePattern } from './keyword-semantics';
import type { ValidationError } from './validation.types';

/** A failed keyword, as reported by either engine. */
export interface Failure {
  /** The JSON Pointer of the value in the content. */
  readonly pointer: string;
  readonly keyword: string;
  /** The schema object that contains the keyword, or undefined for the schema `false`. */
  readonly schema: JsonObject | undefined;
  readonly value: JsonValue;
  /** Set if the field's name failed validation, rather than its value. */
  readonly memberName?: string;
}

const shownLength = 80;
const shownValues = 20;

/** Converts a failure to readable errors, with a separate error for each missing or unexpected field. */
export function explain(failure: Failure): ValidationError[] {
  // Truncate first, because every error repeats the pointer.
  return explainWhole({ ...failure, pointer: failure.pointer.slice(0, longestPart + 1) }).map(shortenError);
}

function explainWhole(failure: Failure): ValidationError[] {
  const { keyword, schema, value, memberName } = failure;
  const pointer = memberName === undefined ? failure.pointer : appendToken(failure.pointer, memberName);
  const limit = schema === undefined ? undefined : member(schema, keyword);
  const several = schema === undefined ? undefined : explainMembers(failure, schema, limit ?? null);
  if (several) return several;
  const message = describe(keyword, limit ?? null, schema ?? {}, value);
  if (memberName !== undefined) return [{ pointer, keyword, message: `the field name ${show(memberName)} ${message}` }];
  return [{ pointer, keyword, message, ...wantedBy(keyword, limit) }];
}

const longestWanted = 200;

/** Adds the expected types or pattern as data, so that clients can write their own message. */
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
      .map((name) => ({ pointer, keyword, message: `must have the field ${show(name)}${because}`, missing: name }));
  if (keyword === 'required') return missing(limit, '');
  // A failed schema dependency is reported by that schema.
  if (keyword === 'additionalProperties' && limit === false) {
    const accepted = acceptedMembers(schema);
    return surplusMembers(schema, value).map((name) => ({
      pointer: appendToken(pointer, name),
      keyword,
      message: `is not an allowed field; ${accepted}`,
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
  if (names.length === 0 && expressions.length === 0) return 'no fields are allowed';
  const list = names.length > 0 ? showList(names) : '';
  const matching = expressions.length > 0 ? `${list ? ' and ' : ''}names that match ${expressions.join(' or ')}` : '';
  return `allowed fields: ${list}${matching}`;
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
  minProperties: (limit, _schema, value) => `must have at least ${show(limit)} fields, has ${sizeOf(value)}`,
  maxProperties: (limit, _schema, value) => `must have at most ${show(limit)} fields, has ${sizeOf(value)}`,
  pattern: (limit, _schema, value) => `must match the pattern ${String(limit)}, is ${show(value)}`,
  format: (limit, _schema, value) => `must be a valid ${String(limit)}, is ${show(value)}`,
  uniqueItems: () => 'must not contain duplicate items',
  contains: (_limit, schema) => `must have ${containsRange(schema)} that match the "contains" schema`,
  items: () => 'has more items than are allowed',
  additionalItems: () => 'has more items than are allowed',
  additionalProperties: () => 'has fields that are not allowed',
  unevaluatedItems: () => 'has an item that the schema does not allow',
  unevaluatedProperties: () => 'has a field that the schema does not allow',
  propertyNames: () => 'is not allowed as a field name',
  anyOf: (limit) => `must match at least one of ${sizeOf(limit)} alternatives, matches none`,
  oneOf: (limit) => `must match exactly one of ${sizeOf(limit)} alternatives`,
  not: () => 'must not match the "not" schema',
  if: () => 'must match the "then" or "else" schema that applies',
  required: (limit) => `must have the fields ${showList(strings(limit))}`,
  'false schema': () => 'is not allowed here',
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

/** Formats a value for a message, truncating it if needed. */
function show(value: JsonValue): string {
  if (typeof value === 'object' && value !== null)
    return isJsonArray(value) ? `an array of ${value.length} items` : 'an object';
  return shorten(typeof value === 'number' ? numberText(value) : JSON.stringify(value));
}

/** Formats a numeric limit, which is a string if a double cannot represent it. */
const showLimit = (limit: JsonValue): string => (typeof limit === 'string' ? shorten(limit) : show(limit));

function shorten(text: string): string {
  return text.length > shownLength ? `${sliceWhole(text, 0, shownLength)}...` : text;
}
