/// <reference lib="es2024.string" />
import {
  appendToken,
  getOwnField,
  isJsonArray,
  isJsonObject,
  type JsonObject,
  type JsonValue,
  maxQuotedLength,
  sliceWellFormed,
} from '@config-guardian/values';
import { shortenError } from '../../../common/problems/input-errors';
import { numberText } from './exact-numbers';
import { compilePattern } from './keyword-semantics';
import { isUnknownString } from './unknown-strings';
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
  readonly fieldName?: string;
}

const maxValueLength = 80;
const maxListedValues = 20;

/** Converts a failure to readable errors, with a separate error for each missing or unexpected field. */
export function explainFailure(failure: Failure): ValidationError[] {
  // Truncate first, because every error repeats the pointer.
  return toErrors({ ...failure, pointer: failure.pointer.slice(0, maxQuotedLength + 1) }).map(shortenError);
}

function toErrors(failure: Failure): ValidationError[] {
  const { keyword, schema, value, fieldName } = failure;
  const pointer = fieldName === undefined ? failure.pointer : appendToken(failure.pointer, fieldName);
  const limit = schema === undefined ? undefined : getOwnField(schema, keyword);
  const fieldErrors = schema === undefined ? undefined : explainFieldErrors(failure, schema, limit ?? null);
  if (fieldErrors) return fieldErrors;
  if (isUnknownString(value)) {
    const message = `is a template, which gives a string, but ${JSON.stringify(keyword)} in the schema allows none here`;
    return [{ pointer, keyword, message }];
  }
  const message = describe(keyword, limit ?? null, schema ?? {}, value);
  if (fieldName !== undefined)
    return [{ pointer, keyword, message: `the field name ${formatValue(fieldName)} ${message}` }];
  return [{ pointer, keyword, message, ...expectationFields(keyword, limit) }];
}

const maxPatternLength = 200;

/** Adds the expected types or pattern as data, so that clients can write their own message. */
function expectationFields(keyword: string, limit: JsonValue | undefined): Pick<ValidationError, 'types' | 'pattern'> {
  if (keyword === 'type') return { types: isJsonArray(limit) ? stringsIn(limit) : [String(limit)] };
  return keyword === 'pattern' && typeof limit === 'string' && limit.length <= maxPatternLength
    ? { pattern: limit }
    : {};
}

/** Returns one error per missing or unexpected field, or undefined if the keyword is not about such fields. */
function explainFieldErrors(failure: Failure, schema: JsonObject, limit: JsonValue): ValidationError[] | undefined {
  const { keyword, pointer, value } = failure;
  if (!isJsonObject(value)) return undefined;
  const reportMissing = (names: JsonValue | undefined, reason: string): ValidationError[] =>
    stringsIn(names)
      .filter((name) => !Object.hasOwn(value, name))
      .map((name) => ({
        pointer,
        keyword,
        message: `must have the field ${formatValue(name)}${reason}`,
        missing: name,
      }));
  if (keyword === 'required') return reportMissing(limit, '');
  if (keyword === 'additionalProperties' && limit === false) {
    const allowed = describeAllowedFields(schema);
    return unexpectedFields(schema, value).map((name) => ({
      pointer: appendToken(pointer, name),
      keyword,
      message: `is not an allowed field; ${allowed}`,
    }));
  }
  // Only dependencies that list field names are handled here. A dependency that is a schema reports its own errors.
  if ((keyword === 'dependentRequired' || keyword === 'dependencies') && isJsonObject(limit)) {
    return Object.keys(limit)
      .filter((name) => Object.hasOwn(value, name))
      .flatMap((name) => reportMissing(getOwnField(limit, name), `, because it has ${formatValue(name)}`));
  }
  return undefined;
}

function unexpectedFields(schema: JsonObject, value: JsonObject): string[] {
  const properties = getOwnField(schema, 'properties');
  const patterns = getOwnField(schema, 'patternProperties');
  const expressions = isJsonObject(patterns) ? Object.keys(patterns).map(compilePattern) : [];
  return Object.keys(value).filter(
    (name) =>
      !(isJsonObject(properties) && Object.hasOwn(properties, name)) &&
      !expressions.some((expression) => expression.test(name)),
  );
}

function describeAllowedFields(schema: JsonObject): string {
  const properties = getOwnField(schema, 'properties');
  const patterns = getOwnField(schema, 'patternProperties');
  const names = isJsonObject(properties) ? Object.keys(properties) : [];
  const expressions = isJsonObject(patterns) ? Object.keys(patterns) : [];
  if (names.length === 0 && expressions.length === 0) return 'no fields are allowed';
  const list = names.length > 0 ? formatList(names) : '';
  const matching = expressions.length > 0 ? `${list ? ' and ' : ''}names that match ${expressions.join(' or ')}` : '';
  return `allowed fields: ${list}${matching}`;
}

/**
 * `limit` is the keyword's value in the linked schema, whatever its type. For `enum` and `const`, the linker has
 * replaced each allowed value with its text. `value` is the part of the content that failed.
 */
type Describe = (limit: JsonValue, schema: JsonObject, value: JsonValue) => string;

const descriptions: Readonly<Record<string, Describe>> = {
  type: (limit, _schema, value) =>
    `must be ${joinWithOr(isJsonArray(limit) ? stringsIn(limit) : [String(limit)])}, is ${typeName(value)}`,
  enum: (limit, _schema, value) => {
    const choices = stringsIn(limit);
    const listed = choices.slice(0, maxListedValues).map(shorten).join(', ');
    const ellipsis = choices.length > maxListedValues ? ', ...' : '';
    return `must be one of ${listed}${ellipsis}; is ${formatValue(value)}`;
  },
  const: (limit, _schema, value) => `must be ${shorten(String(limit))}, is ${formatValue(value)}`,
  multipleOf: (limit, _schema, value) => `must be a multiple of ${formatLimit(limit)}, is ${formatValue(value)}`,
  // In draft-04, `exclusiveMinimum` and `exclusiveMaximum` are booleans that modify `minimum` and `maximum`.
  minimum: (limit, schema, value) =>
    `must be ${getOwnField(schema, 'exclusiveMinimum') === true ? 'more than' : 'at least'} ${formatLimit(limit)}, is ${formatValue(value)}`,
  maximum: (limit, schema, value) =>
    `must be ${getOwnField(schema, 'exclusiveMaximum') === true ? 'less than' : 'at most'} ${formatLimit(limit)}, is ${formatValue(value)}`,
  exclusiveMinimum: (limit, schema, value) =>
    `must be more than ${formatLimit(limit === true ? (getOwnField(schema, 'minimum') ?? null) : limit)}, is ${formatValue(value)}`,
  exclusiveMaximum: (limit, schema, value) =>
    `must be less than ${formatLimit(limit === true ? (getOwnField(schema, 'maximum') ?? null) : limit)}, is ${formatValue(value)}`,
  minLength: (limit, _schema, value) => `must have at least ${formatValue(limit)} characters, has ${sizeOf(value)}`,
  maxLength: (limit, _schema, value) => `must have at most ${formatValue(limit)} characters, has ${sizeOf(value)}`,
  minItems: (limit, _schema, value) => `must have at least ${formatValue(limit)} items, has ${sizeOf(value)}`,
  maxItems: (limit, _schema, value) => `must have at most ${formatValue(limit)} items, has ${sizeOf(value)}`,
  minProperties: (limit, _schema, value) => `must have at least ${formatValue(limit)} fields, has ${sizeOf(value)}`,
  maxProperties: (limit, _schema, value) => `must have at most ${formatValue(limit)} fields, has ${sizeOf(value)}`,
  pattern: (limit, _schema, value) => `must match the pattern ${String(limit)}, is ${formatValue(value)}`,
  format: (limit, _schema, value) => `must be a valid ${String(limit)}, is ${formatValue(value)}`,
  uniqueItems: () => 'must not contain duplicate items',
  contains: (_limit, schema) => `must have ${containsRange(schema)} that match the "contains" schema`,
  items: () => 'has more items than are allowed',
  additionalItems: () => 'has more items than are allowed',
  additionalProperties: () => 'has fields that are not allowed',
  unevaluatedItems: () => 'has an item that the schema does not allow',
  unevaluatedProperties: () => 'has a member that no part of the schema accepts',
  propertyNames: () => 'is not allowed as a field name',
  anyOf: (limit) => `must match at least one of ${sizeOf(limit)} alternatives, matches none`,
  oneOf: (limit) => `must match exactly one of ${sizeOf(limit)} alternatives`,
  not: () => 'must not match the "not" schema',
  if: () => 'must match the "then" or "else" schema that applies',
  required: (limit) => `must have the fields ${formatList(stringsIn(limit))}`,
  'false schema': () => 'is not allowed here',
};

function describe(keyword: string, limit: JsonValue, schema: JsonObject, value: JsonValue): string {
  const describeKeyword = Object.hasOwn(descriptions, keyword) ? descriptions[keyword] : undefined;
  return describeKeyword ? describeKeyword(limit, schema, value) : `must satisfy ${keyword}`;
}

function containsRange(schema: JsonObject): string {
  const min = getOwnField(schema, 'minContains') ?? 1;
  const max = getOwnField(schema, 'maxContains');
  return max === undefined
    ? `at least ${formatValue(min)} items`
    : `from ${formatValue(min)} to ${formatValue(max)} items`;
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

function stringsIn(value: JsonValue | undefined): string[] {
  return isJsonArray(value) ? value.filter((item) => typeof item === 'string') : [];
}

function joinWithOr(names: readonly string[]): string {
  return names.length < 2 ? String(names[0]) : `${names.slice(0, -1).join(', ')} or ${names.at(-1)}`;
}

function formatList(names: readonly string[]): string {
  const formatted = names.slice(0, maxListedValues).map(formatValue).join(', ');
  return names.length > maxListedValues ? `${formatted}, ...` : formatted;
}

/** Formats a value for a message, truncating it if needed. */
function formatValue(value: JsonValue): string {
  if (typeof value === 'object' && value !== null)
    return isJsonArray(value) ? `an array of ${value.length} items` : 'an object';
  return shorten(typeof value === 'number' ? numberText(value) : JSON.stringify(value));
}

/** Formats a numeric limit, which is a string if a double cannot represent it. */
const formatLimit = (limit: JsonValue): string => (typeof limit === 'string' ? shorten(limit) : formatValue(limit));

function shorten(text: string): string {
  return text.length > maxValueLength ? `${sliceWellFormed(text, 0, maxValueLength)}...` : text;
}
