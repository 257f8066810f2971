import { RawNumber } from '../json/json-text';
import type { JsonValue } from '../json/json-value';
import { needsRawNumber } from '../json/raw-numbers';
import { specialSpaceInName, specialSpaceInValue } from '../text/special-spaces';

/** YAML parsers disagree about an unquoted scalar. The message says how to write it instead. */
export class AmbiguousScalar extends Error {}

const constants = new Map<string, JsonValue>([
  ...['', '~', 'null', 'Null', 'NULL'].map((source): [string, JsonValue] => [source, null]),
  ...['true', 'True', 'TRUE'].map((source): [string, JsonValue] => [source, true]),
  ...['false', 'False', 'FALSE'].map((source): [string, JsonValue] => [source, false]),
]);
/** Words that are booleans in YAML 1.1 but strings in 1.2. */
const yaml11Boolean = /^(?:yes|Yes|YES|no|No|NO|on|On|ON|off|Off|OFF)$/;

const jsonNumber = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?$/;
/** In YAML 1.1, an exponent needs a decimal point and a sign. */
const portableNumber = /^-?(?:0|[1-9]\d*)(?:\.\d+(?:[eE][+-]\d+)?)?$/;
/** Everything that is a number in YAML 1.1 or 1.2. */
const anyNumber =
  /^(?:[-+]?(?:0b[01_]+|0o[0-7]+|0x[\da-fA-F_]+|\d[\d_]*(?:\.[\d_]*)?(?:[eE][-+]?\d+)?|\.\d[\d_]*(?:[eE][-+]?\d+)?|\.(?:inf|Inf|INF))|\.(?:nan|NaN|NAN))$/;

/** Whether every YAML parser reads this JSON number as a number without a tag. */
export const isPortableNumber = (digits: string): boolean => portableNumber.test(digits);

/**
 * Word processors and chat apps replace straight quotes with “ and ”, which YAML treats as part of the string. Other
 * quotes, such as « and », are probably intended, as is a string with two quotations.
 */
const typographicQuotes = /^[“”„‟][^“”„‟]*[“”„‟]$/u;

/**
 * The value of an unquoted scalar. Throws `AmbiguousScalar` if YAML 1.1 and 1.2 parsers would disagree. Dates and 12:30
 * (the number 750 in YAML 1.1) are strings: JSON has no dates, and the number is never intended.
 */
export function valueOfPlain(source: string): JsonValue {
  const constant = constants.get(source);
  if (constant !== undefined) return constant;
  if (portableNumber.test(source)) return numberOf(source);
  if (yaml11Boolean.test(source)) {
    const booleanValue = /^(?:yes|on)$/i.test(source);
    throw new AmbiguousScalar(
      `${source} is ${booleanValue} in some YAML parsers and a string in others: write ${booleanValue}, or "${source}"`,
    );
  }
  if (anyNumber.test(source)) {
    const suggestion = jsonNumber.test(source) ? toPortableNumber(source) : 'it as in JSON (-1, 0.5, 1000)';
    throw new AmbiguousScalar(
      `${source} is a number in some YAML parsers and a string in others: write ${suggestion}, or "${source}"`,
    );
  }
  return textOfPlain(source, specialSpaceInValue(source));
}

/** An unquoted key is always a string, even if it looks like a number or boolean. */
export const keyOfPlain = (source: string): string => textOfPlain(source, specialSpaceInName(source));

function textOfPlain(source: string, space: string | undefined): string {
  if (space !== undefined)
    throw new AmbiguousScalar(
      `Found the special space ${space}: use a regular space, or quote the value if it is intended`,
    );
  if (typographicQuotes.test(source))
    throw new AmbiguousScalar(
      'Typographic quotes are part of the string in YAML: use " instead, or wrap the value in " if they are intended',
    );
  return source;
}

/** The value of a tagged scalar, which all parsers agree on. Undefined if JSON has no equivalent. */
export function valueOfTagged(tag: string, source: string): JsonValue | undefined {
  if (tag === '' || tag === 'str') return source;
  const constant = constants.get(source);
  if (tag === 'null' && constant === null) return null;
  if (tag === 'bool' && typeof constant === 'boolean') return constant;
  const isNumber = tag === 'float' ? jsonNumber.test(source) : tag === 'int' && /^-?(?:0|[1-9]\d*)$/.test(source);
  return isNumber ? numberOf(source) : undefined;
}

const numberOf = (digits: string): number | RawNumber =>
  needsRawNumber(digits, 0, digits.length) ? new RawNumber(digits) : Number(digits);

/** Rewrites 1e-9 as 1.0e-9. */
function toPortableNumber(digits: string): string {
  const [mantissa = '', exponent = ''] = digits.split(/e/i);
  return `${mantissa.includes('.') ? mantissa : `${mantissa}.0`}e${/^[-+]/.test(exponent) ? '' : '+'}${exponent}`;
}

/** In every parser, numbers, dates, times and symbols start with a digit, a sign, a dot or a colon. */
const wordStart = /^[\p{L}/_$]/u;
/** Ruby ignores case, and go-yaml reads y and n as booleans. */
const keyword = /^(?:y|n|yes|no|on|off|true|false|null)$/i;
/** Strings that a popular YAML 1.1 parser reads as numbers, although the specification does not. */
const numberLookalike = /^[\d_]*(?:\.[\d_]*)?(?:[eE][-+]?\d+)?$/;
const documentMarker = /^(?:---|\.\.\.)\s/;

/**
 * Whether every parser reads this as a string without quotes, both as a value and as a key. Parsers resolve more than
 * the specification lists, so a single line must start like a word. Several lines become a block scalar.
 */
export function isPortableString(source: string): boolean {
  if (specialSpaceInName(source) !== undefined) return false;
  if (source.includes('\n')) return !documentMarker.test(source) && !typographicQuotes.test(source);
  // Ruby's case folding also matches ligatures, as in "oﬀ".
  return wordStart.test(source) && !keyword.test(source.normalize('NFKC')) && !numberLookalike.test(source);
}
