import { shorten } from '@config-guardian/values';
import type { JsonSchema } from 'json-schema-library';
import type { Rules } from './field-rules';
import { schemaIn, toText } from './field-rules';
import { patternInWords } from './pattern-in-words';

/** A short description of the accepted values. */
export const hintOf = (rules: Rules): string => limitsInWords(schemaIn(rules));

/**
 * Describes a schema's constraints in plain language. Examples, if any, are shown instead of the pattern or format.
 * With `omitType`, the type is left out because it is shown elsewhere.
 */
export function limitsInWords(schema: JsonSchema, isKindTold = false): string {
  const usual: unknown = schema['default'];
  return [
    numberInWords(schema, isKindTold),
    countInWords(schema.minLength, schema.maxLength, 'character'),
    shapeInWords(schema),
    countInWords(schema.minItems, schema.maxItems, 'item'),
    schema.uniqueItems === true && 'no duplicates',
    usual !== undefined && usual !== null && `default: ${inWords(usual)}`,
  ]
    .filter(Boolean)
    .join(' · ');
}

const longest = 60;
const inWords = (value: unknown): string =>
  shorten(typeof value === 'string' && value !== '' ? value : toText(value), longest);

function numberInWords(schema: JsonSchema, isKindTold: boolean): string {
  const { type, multipleOf, minimum, maximum, exclusiveMinimum, exclusiveMaximum } = schema;
  const types: readonly unknown[] = [type].flat();
  const isWhole = (types.includes('integer') && !types.includes('number')) || multipleOf === 1;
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
  const subject = isKindTold ? '' : isWhole ? 'an integer' : range && 'a number';
  const steps = isNumber(multipleOf) && multipleOf !== 1 && `a multiple of ${toText(multipleOf)}`;
  const limits = subject && range ? `${subject}${/^[-\d]/.test(range) ? ',' : ''} ${range}` : subject || range;
  return [limits, steps].filter(Boolean).join(' · ');
}

/** In draft-04, the exclusive keyword is a boolean that modifies the inclusive limit. */
function limitOf(limit: unknown, exclusive: unknown) {
  const value = isNumber(exclusive) ? exclusive : limit;
  return isNumber(value) ? { text: toText(value), isExcluded: isNumber(exclusive) || exclusive === true } : undefined;
}

const isNumber = (value: unknown): value is number => typeof value === 'number';

function countInWords(least: unknown, most: unknown, one: string, several = `${one}s`): string | undefined {
  const count = (number: number): string => `${number} ${number === 1 ? one : several}`;
  const from = isNumber(least) && least > 0 ? least : undefined;
  if (isNumber(most)) {
    if (from === undefined) return `at most ${count(most)}`;
    return from === most ? count(most) : `${from} to ${count(most)}`;
  }
  if (from === undefined) return undefined;
  return from === 1 ? 'not empty' : `at least ${count(from)}`;
}

/** Descriptions of the common string formats. */
export const formatsInWords: Readonly<Record<string, string>> = {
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
function shapeInWords({ type, enum: choices, examples, format, pattern, description }: JsonSchema): string | undefined {
  const types: readonly unknown[] = [type].flat();
  if (choices !== undefined || types.includes('boolean')) return undefined;
  const told = (Array.isArray(examples) ? (examples as readonly unknown[]) : []).filter(
    (example) => typeof example === 'string' || typeof example === 'number',
  );
  if (told.length > 0) return `e.g. ${told.slice(0, 3).map(inWords).join(' or ')}`;
  const isText = type === undefined || types.includes('string');
  const known = isText && typeof format === 'string' ? (formatsInWords[format] ?? `format ${format}`) : undefined;
  if (typeof pattern !== 'string') return known;
  // A description is more helpful than a raw regular expression.
  return patternInWords(pattern) ?? known ?? (description ? undefined : `matches ${pattern}`);
}
