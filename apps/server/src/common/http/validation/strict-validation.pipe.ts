import type { ArgumentMetadata, PipeTransform, Type } from '@nestjs/common';
import { plainToInstance } from 'class-transformer';
import { getMetadataStorage, validateSync, type ValidationError } from 'class-validator';
import { type InputError, reject } from '../../problems/rejected';
import { pointerOf } from '@config-guardian/values';
import { limitErrors } from '../../problems/input-errors';

const validatorOptions = { forbidUnknownValues: false } as const;
const primitives = new Set<unknown>([String, Number, Boolean, Array, Object, undefined]);

/**
 * For each object, class-validator searches all DTO classes for inherited rules. A class's rules are fixed once it is
 * defined, and this pipe is the only caller and always passes the same options, so the result is cached by class.
 */
const storage = getMetadataStorage();
const findRules = storage.getTargetValidationMetadatas.bind(storage);
const rulesCache = new WeakMap<object, ReturnType<typeof findRules>>();
storage.getTargetValidationMetadatas = (dto, ...options) => {
  let rules = rulesCache.get(dto);
  if (!rules) rulesCache.set(dto, (rules = findRules(dto, ...options)));
  return rules;
};

/**
 * Validates bodies and queries against their DTO and rejects unknown fields. A body is shallow-copied rather than
 * transformed: its values already have JSON types, and deep-copying a config's content would be slow and could alter
 * it.
 */
export class StrictValidationPipe implements PipeTransform {
  transform(value: unknown, { metatype, type, data }: ArgumentMetadata): unknown {
    if (type === 'param') return checkPathParameter(value, data);
    if (primitives.has(metatype) || type === 'custom') return value;
    const dto = metatype as Type<object>;
    const isBody = type === 'body';
    const location: ErrorLocation = isBody ? 'pointer' : 'parameter';
    if (isBody && !isPlainObject(value)) {
      reject('validation-failed', { errors: [{ pointer: '', message: 'must be a JSON object' }] });
    }
    if (!isBody && isEmpty(value) && allowsEmpty(dto)) return new dto();
    const allowedFields = knownFields(dto);
    const unknownFields = Object.keys(value ?? {}).filter((name) => !allowedFields.has(name));
    const fields = Object.fromEntries(
      Object.entries(value ?? {})
        .filter(([name]) => allowedFields.has(name))
        .map(([name, field]) => [name, withoutSurplusItems(field, allowedFields.get(name))]),
    );
    const instance = isBody ? Object.assign(new dto(), fields) : plainToInstance(dto, fields);
    const failures = allowedFields.size > 0 ? validateSync(instance, validatorOptions) : [];
    const errors = [
      ...unknownFields.map((name) => inputError(name, location, 'unknown', 'is not recognized')),
      ...failures.map((failure) => toInputError(failure, location)),
      ...findNulCharacters(instance, location),
    ];
    if (errors.length > 0) reject('validation-failed', { errors: limitErrors(errors) });
    return instance;
  }
}

/** The fields of a DTO, each with its `@ArrayMaxSize` if it has one. */
type KnownFields = ReadonlyMap<string, number | undefined>;

const knownFieldsCache = new Map<Type<object>, KnownFields>();

/**
 * Returns the fields that a DTO has rules for. Only these are copied, because a body may contain `__proto__` or
 * `constructor`.
 */
function knownFields(dto: Type<object>): KnownFields {
  const cached = knownFieldsCache.get(dto);
  if (cached) return cached;
  const allowedFields = new Map<string, number | undefined>();
  for (const rule of storage.getTargetValidationMetadatas(dto, '', false, false)) {
    const maxItems = rule.name === 'arrayMaxSize' ? Number(rule.constraints[0]) : undefined;
    allowedFields.set(rule.propertyName, allowedFields.get(rule.propertyName) ?? maxItems);
  }
  knownFieldsCache.set(dto, allowedFields);
  return allowedFields;
}

/**
 * Truncates an overlong array, because class-validator would check every item. One item over the limit is kept, so
 * that the array is still rejected.
 */
const withoutSurplusItems = (value: unknown, maxItems: number | undefined): unknown =>
  maxItems !== undefined && Array.isArray(value) && value.length > maxItems ? value.slice(0, maxItems + 1) : value;

const allowsEmptyCache = new Map<Type<object>, boolean>();

/** Cached, because most requests have no query and class-validator looks up all rules again for each instance. */
function allowsEmpty(dto: Type<object>): boolean {
  let allowed = allowsEmptyCache.get(dto);
  if (allowed === undefined) {
    allowed = knownFields(dto).size === 0 || validateSync(new dto(), validatorOptions).length === 0;
    allowsEmptyCache.set(dto, allowed);
  }
  return allowed;
}

function isEmpty(value: unknown): boolean {
  for (const _name in value as object) return false;
  return true;
}

const isPlainObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** How an error names its field: with a JSON Pointer into the body, or as a query parameter. */
type ErrorLocation = 'pointer' | 'parameter';

const inputError = (name: string, location: ErrorLocation, keyword: string, message: string): InputError =>
  location === 'pointer' ? { pointer: pointerOf([name]), keyword, message } : { parameter: name, keyword, message };

/**
 * Type and format rules, most basic first. A value of the wrong type usually also fails the size and content rules,
 * whose messages are less helpful.
 */
const typeRules = ['isArray', 'arrayMaxSize', 'isString', 'isInt', 'isBoolean', 'isEmail', 'isIn', 'rfc3339'];

/** class-validator's message for an empty string. */
const emptyStringMessage = 'must be longer than or equal to 1 characters';

/** Reports only the most basic rule that failed. */
function toInputError({ property, value, constraints }: ValidationError, location: ErrorLocation): InputError {
  if (value === undefined) return inputError(property, location, 'required', 'is required');
  const violations = Object.entries(constraints ?? {});
  const rule = typeRules.find((name) => constraints?.[name] !== undefined);
  const [keyword, message] = violations.find(([name]) => name === rule) ?? violations[0] ?? ['invalid', 'is invalid'];
  const text = message.startsWith(`${property} `) ? message.slice(property.length + 1) : message;
  return inputError(property, location, keyword, text === emptyStringMessage ? 'must not be empty' : text);
}

/** PostgreSQL cannot store NUL in a text column. It is allowed in a config's content, where JSON escapes it. */
function findNulCharacters(instance: object, location: ErrorLocation): InputError[] {
  return Object.entries(instance)
    .filter(([name, field]) => name !== 'content' && typeof field === 'string' && field.includes('\0'))
    .map(([name]) => inputError(name, location, 'noNul', 'must not contain a NUL character'));
}

/** Longer than any valid name or ID. Routes apply their own stricter checks. */
const maxPathParameterLength = 1000;

function checkPathParameter(value: unknown, name = 'path'): unknown {
  if (typeof value !== 'string') return value;
  const fail = (message: string): never => reject('validation-failed', { errors: [{ parameter: name, message }] });
  if (value.includes('\0')) fail('must not contain a NUL character');
  if (value.length > maxPathParameterLength)
    fail(`must be at most ${maxPathParameterLength} characters long (got ${value.length})`);
  return value;
}
