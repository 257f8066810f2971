import { pointerOf } from '../json/json-pointer';
import { jsonText } from '../json/json-text';
import { isJsonArray, isJsonObject, type JsonObject, type JsonValue } from '../json/json-value';
import { referencedSecretName } from '../json/secret-references';
import { templateText } from '../json/templates';
import { FileFormatError } from './file-format-error';

/** Field names and array indexes, from the root of the document. */
export type TomlPath = readonly (string | number)[];

/** Writes TOML 1.0. Throws `FileFormatError` for null, and for content that is not an object. */
export function writeToml(value: JsonValue): string {
  if (!isJsonObject(value)) throw new FileFormatError('Only an object can be written as TOML.');
  return tableBody(value, []).replace(/^\n/, '');
}

/** Returns the pointers of the integers outside the signed 64-bit range that TOML parsers must support. */
export function findOversizedIntegers(value: JsonValue, path: readonly string[] = []): readonly string[] {
  if (isJsonArray(value) || isJsonObject(value))
    return Object.entries(value).flatMap(([name, child]) => findOversizedIntegers(child, [...path, name]));
  const text = jsonText(value);
  return /^-?\d{19,}$/.test(text) && BigInt.asIntN(64, BigInt(text)) !== BigInt(text) ? [pointerOf(path)] : [];
}

/** Secret references and templates stand for strings, so they stay on the line of their key. */
const isTable = (value: JsonValue): value is JsonObject =>
  isJsonObject(value) && referencedSecretName(value) === undefined && templateText(value) === undefined;

export const isTableArray = (value: JsonValue): value is readonly JsonObject[] =>
  isJsonArray(value) && value.length > 0 && value.every(isTable);

/** Whether the value is written under `[headers]` instead of after a key. */
export const needsHeader = (value: JsonValue): boolean => isTable(value) || isTableArray(value);

function tableBody(table: JsonObject, path: TomlPath): string {
  let [pairs, sections] = ['', ''];
  for (const [name, value] of Object.entries(table)) {
    if (needsHeader(value)) sections += sectionsText(value, [...path, name]);
    else pairs += `${keyText([name])} = ${valueText(value, [...path, name])}\n`;
  }
  return pairs + sections;
}

/** Writes a table, an array of tables or one of its items. Each header follows an empty line. */
export function sectionsText(value: JsonValue, path: TomlPath): string {
  if (isJsonArray(value)) return value.map((item, index) => sectionsText(item, [...path, index])).join('');
  const body = tableBody(value as JsonObject, path);
  if (typeof path.at(-1) === 'number') return `\n[[${keyText(path)}]]\n${body}`;
  // The headers of its subtables imply a table that has no values itself.
  return body.startsWith('\n') ? body : `\n[${keyText(path)}]\n${body}`;
}

export const keyText = (path: TomlPath): string =>
  path
    .filter((step) => typeof step === 'string')
    .map((name) => (/^[\w-]+$/.test(name) ? name : quote(name)))
    .join('.');

const maxInlineArrayLength = 80;

/** Writes the value of a key, on several lines if it is a long array or a string with line breaks. */
export function valueText(value: JsonValue, path: TomlPath): string {
  if (typeof value === 'string' && value.includes('\n'))
    return `"""\n${value.replace(/"(?="|$)|[\\]|[^\P{Cc}\n\t]/gu, escapeCharacter)}"""`;
  const text = inlineText(value, path);
  if (!isJsonArray(value) || text.length <= maxInlineArrayLength) return text;
  return `[\n${value.map((item, index) => `  ${inlineText(item, [...path, index])},\n`).join('')}]`;
}

export function inlineText(value: JsonValue, path: TomlPath): string {
  if (value === null)
    throw new FileFormatError(
      `${pointerOf(path.map(String))} is null, which TOML does not support. Remove the value, or use JSON or YAML.`,
    );
  if (typeof value === 'string') return quote(value);
  if (isJsonArray(value)) return `[${value.map((item, index) => inlineText(item, [...path, index])).join(', ')}]`;
  if (!isJsonObject(value)) return jsonText(value);
  const pairs = Object.entries(value).map(
    ([name, field]) => `${keyText([name])} = ${inlineText(field, [...path, name])}`,
  );
  return pairs.length === 0 ? '{}' : `{ ${pairs.join(', ')} }`;
}

const quote = (text: string): string => `"${text.replace(/["\\\p{Cc}]/gu, escapeCharacter)}"`;

/** TOML has the escapes of JSON, but also requires one for DEL. */
const escapeCharacter = (char: string): string =>
  char < '\x7f' ? JSON.stringify(char).slice(1, -1) : `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`;
