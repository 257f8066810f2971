// Scalars as SnakeYAML (YAML 1.1) resolves them in Spring Boot, and as Spring Cloud Config Server then prints them.
import { type JsonValue, parseStored } from '@config-guardian/values';

/** In the order of resolution. Spring Boot turns off timestamps, so they stay strings. */
const implicitTags: readonly (readonly [tag: string, pattern: RegExp])[] = [
  ['bool', /^(?:yes|Yes|YES|no|No|NO|true|True|TRUE|false|False|FALSE|on|On|ON|off|Off|OFF)$/],
  ['int', /^[-+]?(?:0b_*[01][01_]*|0_*[0-7][0-7_]*|0|[1-9][\d_]*(?::[0-5]?\d)*|0x_*[\da-fA-F][\da-fA-F_]*)$/],
  ['float', /^[-+]?(?:\d[\d_]*\.[\d_]*(?:[eE][-+]?\d+)?|\d[\d_]*[eE][-+]?\d+|\.[\d_]+(?:[eE][-+]?\d+)?)$/],
  ['float', /^(?:[-+]?\d[\d_]*(?::[0-5]?\d)+\.[\d_]*|[-+]?\.(?:inf|Inf|INF)|\.(?:nan|NaN|NAN))$/],
  ['null', /^(?:~|null|Null|NULL|)$/],
];

export const implicitTagOf = (source: string): string =>
  implicitTags.find(([, pattern]) => pattern.test(source))?.[0] ?? 'str';

/** Returns undefined if the tag is unknown or the source is not valid for it. */
export function scalarValue(tag: string, source: string): JsonValue | undefined {
  if (tag === 'str') return source;
  if (tag === 'binary') return source.replace(/\s/g, '');
  if (tag === 'null') return null;
  const implicitTag = implicitTagOf(tag === 'bool' ? source.toLowerCase() : source);
  if (tag === 'bool') return implicitTag === 'bool' ? /^(?:yes|true|on)$/i.test(source) : undefined;
  const isNegative = source.startsWith('-');
  const digits = source.replace(/^[-+]|_/g, '').toLowerCase();
  if (tag === 'int' && implicitTag === 'int') return parseStored(String(integerOf(digits) * (isNegative ? -1n : 1n)));
  if (tag !== 'float' || (implicitTag !== 'float' && implicitTag !== 'int')) return undefined;
  const number = floatOf(digits) * (isNegative ? -1 : 1);
  return Number.isFinite(number) ? parseStored(formatJavaDouble(number)) : String(number);
}

const integerOf = (digits: string): bigint =>
  /^0\d/.test(digits) ? BigInt(`0o${digits}`) : digits.split(':').reduce((sum, part) => sum * 60n + BigInt(part), 0n);

const floatOf = (digits: string): number =>
  digits === '.inf' ? Infinity : digits.split(':').reduce((sum, part) => sum * 60 + Number(part), 0);

/** Formats like `Double.toString`. The notation matters, because a service that binds a string gets `1.0`, not `1`. */
function formatJavaDouble(number: number): string {
  const withPoint = (text: string): string => (text.includes('.') ? text : `${text}.0`);
  if (Object.is(number, -0)) return '-0.0';
  if (number === 0 || (Math.abs(number) >= 1e-3 && Math.abs(number) < 1e7)) return withPoint(String(number));
  const [mantissa = '', exponent] = number.toExponential().split('e');
  return `${withPoint(mantissa)}E${Number(exponent)}`;
}
