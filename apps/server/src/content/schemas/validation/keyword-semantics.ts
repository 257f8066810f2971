import type { JsonValue } from '@config-guardian/values';
import { comparatorFor } from './exact-numbers';
import { equalityKey } from './json-equality';

/*
 * Shared implementations of keywords that one of the libraries gets wrong for some input, so that both engines agree.
 *
 * - `enum`, `const` and `uniqueItems` compare own fields only. A field named valueOf or constructor confuses Ajv.
 * - `multipleOf` and the numeric limits use exact decimals instead of binary floating point.
 * - `pattern` allows escapes that are invalid in Unicode mode.
 */

/**
 * Returns the check for `enum` or `const`. Their values are passed as equality keys (see `equalityKey`), so that no
 * engine looks for `$id` or `$ref` in them.
 */
export function createEnumCheck(keys: readonly string[]): (value: JsonValue) => boolean {
  const accepted = new Set(keys);
  return (value) => accepted.has(equalityKey(value));
}

export function hasUniqueItems(items: readonly JsonValue[]): boolean {
  const seen = new Set<string>();
  for (const item of items) seen.add(equalityKey(item));
  return seen.size === items.length;
}

/**
 * The keywords that compare a number with a limit. In draft-04, `exclusiveMinimum` and `exclusiveMaximum` are booleans
 * that modify `minimum` and `maximum`.
 */
export const numberKeywords = {
  minimum: { accepts: (difference: number) => difference >= 0, exclusive: 'exclusiveMinimum' },
  maximum: { accepts: (difference: number) => difference <= 0, exclusive: 'exclusiveMaximum' },
  exclusiveMinimum: { accepts: (difference: number) => difference > 0, exclusive: undefined },
  exclusiveMaximum: { accepts: (difference: number) => difference < 0, exclusive: undefined },
} as const;

export const comparesNumbers = (keyword: string): boolean =>
  keyword === 'multipleOf' || Object.hasOwn(numberKeywords, keyword);

export function createLimitCheck(
  keyword: keyof typeof numberKeywords,
  limit: number | string | boolean,
  isExclusive: boolean,
): (value: number) => boolean {
  if (typeof limit === 'boolean') return () => true;
  const { accepts } = numberKeywords[keyword];
  const compare = comparatorFor(limit);
  return isExclusive ? (value) => accepts(compare(value)) && compare(value) !== 0 : (value) => accepts(compare(value));
}

/** Compiles in Unicode mode, as the specification requires, and falls back to non-Unicode mode if that fails. */
export function compilePattern(pattern: string): RegExp {
  try {
    return new RegExp(pattern, 'u');
  } catch {
    return new RegExp(pattern);
  }
}
