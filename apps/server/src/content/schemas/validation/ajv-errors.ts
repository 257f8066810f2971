import type { ErrorObject } from 'ajv';
import { isJsonObject, type JsonObject, type JsonValue, setOwnField } from '@config-guardian/values';
import { distinctErrors } from './distinct-errors';
import { explainFailure } from './explain-error';
import type { ValidationError } from './validation.types';

/** Ajv reports these keywords in addition to the errors of their subschemas, so they are redundant. */
const wrapperKeywords: ReadonlySet<string> = new Set(['if', 'propertyNames']);

/** Requires Ajv's `verbose` option. Both Ajv and `explainFailure` report every missing field, so duplicates are removed. */
export function explainAjvErrors(errors: readonly ErrorObject[], maxErrors: number): ValidationError[] {
  return distinctErrors(explainAll(errors), maxErrors);
}

function* explainAll(errors: readonly ErrorObject[]): Generator<ValidationError, void> {
  for (const error of errors) if (!wrapperKeywords.has(error.keyword)) yield* explainOne(error);
}

function explainOne(error: ErrorObject): ValidationError[] {
  const parent = error.parentSchema as JsonValue | undefined;
  const { propertyName } = error;
  const isFalseSchema = error.keyword === 'false schema';
  return explainFailure({
    pointer: error.instancePath,
    keyword: isFalseSchema && propertyName !== undefined ? 'propertyNames' : error.keyword,
    schema: isFalseSchema || !isJsonObject(parent) ? undefined : withFailedKeyword(parent, error),
    value: error.data as JsonValue,
    ...(propertyName === undefined ? {} : { fieldName: propertyName }),
  });
}

/**
 * Returns a schema object that contains the failed keyword for `explainFailure`, copying Ajv's parent schema only if it lacks
 * the keyword.
 */
function withFailedKeyword(parent: JsonObject, error: ErrorObject): JsonObject {
  if (Object.hasOwn(parent, error.keyword)) return parent;
  const copy: Record<string, JsonValue> = { ...parent };
  setOwnField(copy, error.keyword, (error.schema ?? null) as JsonValue);
  return copy;
}
