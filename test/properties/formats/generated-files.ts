import * as fc from 'fast-check';
import {
  isJsonArray,
  isJsonObject,
  type JsonObject,
  jsonText,
  type JsonValue,
  parseStored,
} from '@config-guardian/values';
import { numbers, texts } from './generated-values';

const propertyFragments = fc.constantFrom(
  ...['a', 'b', 'c.d', 'u', 't', '0', 'é', '東', '😀', '"', '${x}', '__proto__', '\u00a0', '\u2028', '\u0085'],
  ...['=', '=', ':', ' ', ' ', '\t', '\f', '#', '!', '\n', '\n', '\n', '\r\n', '\r'],
  ...['\\', '\\\\', '\\\n', '\\\r\n', '\\n', '\\ ', '\\=', '\\u00e9', '\\uD83D\\uDE00', '\\u00'],
);

/** Any mix of the characters that have a meaning in a .properties file. A few have an invalid escape. */
export const propertiesTexts = fc
  .array(propertyFragments, { maxLength: 30, size: 'max' })
  .map((parts) => parts.join(''));

const names = fc.oneof(fc.constantFrom('a', 'b', 'c', 'c.d', '0', '__proto__'), texts);

const objectsOf = <Value>(values: fc.Arbitrary<Value>, minLength = 0): fc.Arbitrary<Record<string, Value>> =>
  fc.array(fc.tuple(names, values), { minLength, maxLength: 4 }).map((fields) => Object.fromEntries(fields));

export const flatObjects = objectsOf(texts, 1);

const { value: tomlValues } = fc.letrec<{ value: JsonValue }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.oneof(
      texts,
      // An integer has no negative zero.
      numbers.filter((digits) => digits !== '-0').map(parseStored),
      fc.constantFrom<JsonValue>(true, '1979-05-27', '07:32:00.123456', '1979-05-27 07:32:00Z', '"""\n\'\'\''),
      fc.constantFrom<JsonValue>({ $secret: 'db' }, { $template: 'a={{secret db | url}}\n' }),
      fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }).map((integer) => parseStored(String(integer))),
    ),
    fc.array(tie('value'), { maxLength: 4 }),
    fc.array(objectsOf(tie('value')), { minLength: 1, maxLength: 3 }),
    objectsOf(tie('value')),
  ),
}));

/** Objects that TOML can hold. */
export const tomlObjects: fc.Arbitrary<JsonObject> = objectsOf(tomlValues, 1);

/** Picks one of `count` alternatives. */
type Choose = (count: number) => number;

function chooser(choices: readonly number[]): Choose {
  let position = 0;
  return (count) => (choices[position++ % choices.length] ?? 0) % count;
}

const choices = fc.array(fc.nat(839), { minLength: 20, maxLength: 60 });

/** Writes TOML in any of the notations that people use. It shares no code with the writer under test. */
class StyledToml {
  #commentCount = 0;

  constructor(private readonly choose: Choose) {}

  table(table: JsonObject, path: readonly string[]): string {
    const fields = Object.entries(table).map(([name, value]) => ({
      name,
      value,
      hasHeader:
        this.choose(3) > 0 &&
        (isJsonObject(value) || (isJsonArray(value) && value.length > 0 && value.every(isJsonObject))),
    }));
    const pairs = fields.flatMap(({ name, value, hasHeader }) => (hasHeader ? [] : this.#pairs([name], value)));
    const lines = pairs.map((pair) => this.#line(pair));
    for (const { name, value } of fields.filter(({ hasHeader }) => hasHeader)) {
      const key = this.#key([...path, name]);
      for (const item of isJsonArray(value) ? value : [value]) {
        const body = this.table(item as JsonObject, [...path, name]);
        const isImplied = !isJsonArray(value) && /^\s*\[/.test(body) && this.choose(2) === 0;
        lines.push((isImplied ? '' : this.#line(isJsonArray(value) ? `[[${key}]]` : `[${key}]`)) + body);
      }
    }
    return lines.join('');
  }

  #line(source: string): string {
    const above = ['', '', '\n', `# above ${this.#commentCount++}.\n`][this.choose(4)] ?? '';
    return `${above}${' '.repeat(this.choose(2) * 2)}${source}${this.choose(4) === 0 ? ' # beside, [x]' : ''}\n`;
  }

  #pairs(key: readonly string[], value: JsonValue): string[] {
    if (isJsonObject(value) && Object.keys(value).length > 0 && this.choose(2) === 0)
      return Object.entries(value).flatMap(([name, field]) => this.#pairs([...key, name], field));
    return [`${this.#key(key)}${this.choose(2) ? ' = ' : '='}${this.#value(value)}`];
  }

  #key(path: readonly string[]): string {
    return path.map((name) => (/^[\w-]+$/.test(name) && this.choose(4) > 0 ? name : this.#string(name))).join('.');
  }

  #string(text: string): string {
    if (!/['\p{Cc}]/u.test(text) && this.choose(2) === 0) return `'${text}'`;
    return JSON.stringify(text).replaceAll('\x7f', '\\u007F');
  }

  #value(value: JsonValue): string {
    if (typeof value === 'string') {
      if (/^(?:1979-05-27|07:32:00\.)/.test(value)) return value;
      return !/'|[^\P{Cc}\n]/u.test(value) && this.choose(3) === 0 ? `'''\n${value}'''` : this.#string(value);
    }
    if (isJsonObject(value))
      return `{ ${Object.entries(value)
        .flatMap(([name, field]) => this.#pairs([name], field))
        .join(', ')} }`;
    if (isJsonArray(value)) {
      const separator = [', ', ',', ',\n  ', ', # beside, ]\n  ', '\n  , '][this.choose(5)] ?? '';
      const end = ['', '\n', value.length > 0 ? ',\n' : ' '][this.choose(3)] ?? '';
      return `[${this.choose(2) ? '' : '\n  '}${value.map((item) => this.#value(item)).join(separator)}${end}]`;
    }
    const digits = jsonText(value);
    if (!/^\d+$/.test(digits)) return digits;
    const integer = BigInt(digits);
    const notations = [
      digits,
      `+${digits.replace(/\B/g, '_')}`,
      `0x${integer.toString(16)}`,
      `0o${integer.toString(8)}`,
    ];
    return notations[this.choose(4)] ?? '';
  }
}

/** Keeps, replaces, removes or adds to each part of a value. */
function mutate(value: JsonValue, spares: readonly JsonValue[], choose: Choose): JsonValue {
  const spare = (): JsonValue => spares[choose(spares.length)] ?? true;
  const change = (part: JsonValue): JsonValue[] => {
    const action = choose(8);
    if (action < 3) return [[], [spare()], [part]][action] ?? [];
    return [mutate(part, spares, choose)];
  };
  if (isJsonArray(value)) {
    const items = value.flatMap(change);
    return choose(2) ? items : items.toSpliced(choose(items.length + 1), 0, spare());
  }
  if (!isJsonObject(value)) return value;
  const fields = Object.entries(value).flatMap(([name, field]) => change(field).map((each) => [name, each] as const));
  return Object.fromEntries(choose(2) ? fields : [...fields, [`new${choose(3)}`, spare()]]);
}

/** A TOML file, its value, and a changed value. The comments on lines of their own are `# above N.` */
export const tomlFiles = fc
  .tuple(tomlObjects, fc.array(tomlValues, { minLength: 1, maxLength: 3 }), choices)
  .map(([value, spares, picks]) => {
    const choose = chooser(picks);
    const text = new StyledToml(choose).table(value, []);
    const changed = mutate(value, spares, choose) as JsonObject;
    return {
      text: choose(4) === 0 ? text.slice(0, -1) : text,
      value,
      changed: Object.keys(changed).length > 0 ? changed : { only: true },
    };
  });
