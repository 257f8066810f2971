import { shorten } from '@config-guardian/values';
import type { JsonSchema } from 'json-schema-library';
import { keywordsOf, type Subschema, toExactJson } from './subschema';
import { describePattern } from './describe-pattern';

/** A short description of the accepted values. */
export const hintOf = (subschema: Subschema): string => describeConstraints(keywordsOf(subschema));

/**
 * Describes a schema's constraints in plain language. Examples, if any, are shown instead of the pattern or format.
 * With `omitType`, the type is left out because it is shown elsewhere.
 */
export function describeConstraints(schema: JsonSchema, omitType = false): string {
  const defaultValue: unknown = schema['default'];
  return [
    describeNumber(schema, omitType),
    describeCount(schema.minLength, schema.maxLength, 'character'),
    describeFormat(schema),
    describeCount(schema.minItems, schema.maxItems, 'item'),
    schema.uniqueItems === true && 'no duplicates',
    defaultValue !== undefined && defaultValue !== null && `default: ${formatValue(defaultValue)}`,
  ]
    .filter(Boolean)
    .join(' · ');
}

const maxValueLength = 60;
const formatValue = (value: unknown): string =>
  shorten(typeof value === 'string' && value !== '' ? value : toExactJson(value), maxValueLength);

function describeNumber(schema: JsonSchema, omitType: boolean): string {
  const { type, multipleOf, minimum, maximum, exclusiveMinimum, exclusiveMaximum } = schema;
  const types: readonly unknown[] = [type].flat();
  const isInteger = (types.includes('integer') && !types.includes('number')) || multipleOf === 1;
  const [lower, upper] = [limitOf(minimum, exclusiveMinimum), limitOf(maximum, exclusiveMaximum)];
  const isBetween = lower && upper && !lower.isExcluded && !upper.isExcluded;
  const range = isBetween
    ? `from ${lower.text} to ${upper.text}`
    : [
        lower && (lower.isExcluded ? `above ${lower.text}` : `${lower.text} or more`),
        upper && (upper.isExcluded ? `below ${upper.text}` : `${upper.text} or less`),
      ]
        .filter(Boolean)
        .join(' and ');
  const typeText = omitType ? '' : isInteger ? 'an integer' : range && 'a number';
  const multipleText = isNumber(multipleOf) && multipleOf !== 1 && `a multiple of ${toExactJson(multipleOf)}`;
  const limits = typeText && range ? `${typeText}${/^[-\d]/.test(range) ? ',' : ''} ${range}` : typeText || range;
  return [limits, multipleText].filter(Boolean).join(' · ');
}

/**
 * Returns the lower or upper bound of a number. In draft-04, the exclusive keyword is a boolean that modifies the
 * inclusive limit.
 */
function limitOf(limit: unknown, exclusive: unknown) {
  const value = isNumber(exclusive) ? exclusive : limit;
  return isNumber(value)
    ? { text: toExactJson(value), isExcluded: isNumber(exclusive) || exclusive === true }
    : undefined;
}

const isNumber = (value: unknown): value is number => typeof value === 'number';

function describeCount(min: unknown, max: unknown, singular: string, plural = `${singular}s`): string | undefined {
  const count = (number: number): string => `${number} ${number === 1 ? singular : plural}`;
  const from = isNumber(min) && min > 0 ? min : undefined;
  if (isNumber(max)) {
    if (from === undefined) return `at most ${count(max)}`;
    return from === max ? count(max) : `${from} to ${count(max)}`;
  }
  if (from === undefined) return undefined;
  return from === 1 ? 'not empty' : `at least ${count(from)}`;
}

/** Descriptions of the common string formats. */
export const formatDescriptions: Readonly<Record<string, string>> = {
  uri: 'a URL',
  email: 'an email address',
  hostname: 'a hostname',
  ipv4: 'an IPv4 address, e.g. 192.0.2.1',
  ipv6: 'an IPv6 address, e.g. 2001:db8::1',
  date: 'a date, e.g. 2026-01-31',
  'date-time': 'a date and time, e.g. 2026-01-31T09:30:00Z',
  time: 'a time, e.g. 09:30:00Z',
  duration: 'a duration, e.g. PT15M',
  uuid: 'a UUID',
};

/** Describes the expected format of a string. */
function describeFormat({
  type,
  enum: choices,
  examples,
  format,
  pattern,
  description,
}: JsonSchema): string | undefined {
  const types: readonly unknown[] = [type].flat();
  if (choices !== undefined || types.includes('boolean')) return undefined;
  const scalarExamples = (Array.isArray(examples) ? (examples as readonly unknown[]) : []).filter(
    (example) => typeof example === 'string' || typeof example === 'number',
  );
  if (scalarExamples.length > 0) return `e.g. ${scalarExamples.slice(0, 3).map(formatValue).join(' or ')}`;
  const isText = type === undefined || types.includes('string');
  const formatDescription =
    isText && typeof format === 'string' ? (formatDescriptions[format] ?? `format ${format}`) : undefined;
  if (typeof pattern !== 'string') return formatDescription;
  // A description is more helpful than a raw regular expression.
  return describePattern(pattern) ?? formatDescription ?? (description ? undefined : `matches ${pattern}`);
}
