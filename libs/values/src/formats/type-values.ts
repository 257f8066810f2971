// In .env and .properties files every value is a string. These functions give the values their types.
import { tokensOf } from '../json/json-pointer';
import { getOwnField, isJsonObject, type JsonObject, type JsonValue, setOwnField } from '../json/json-value';
import { parseStored } from '../json/parse-json';
import { scalarToString } from '../json/scalar-text';

const typeKeywords: ReadonlySet<string> = new Set(['type', 'enum', 'const', 'anyOf', 'oneOf']);
const nonStringLiteral = /^(?:-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null)$/;
/** A validation returns at most this many errors. */
const maxErrors = 100;

/** Returns the validation errors, with pointers into `values`. An error outside them has the empty pointer. */
type Validate = (values: JsonObject) => Promise<readonly { readonly pointer: string; readonly keyword: string }[]>;

/**
 * A value that `current` already has keeps its type. For the others, validation errors show where the schema expects a
 * number, boolean or null.
 */
export async function typeBySchema(
  texts: JsonValue,
  current: JsonValue | undefined,
  validate: Validate,
): Promise<JsonValue> {
  if (!isJsonObject(texts)) return texts;
  const values: Record<string, JsonValue> = { ...withTypesOf(texts, current ?? null) };
  for (;;) {
    const errors = await validate(values);
    let convertedCount = 0;
    for (const { pointer, keyword } of errors) {
      const [name, ...nestedTokens] = tokensOf(pointer) ?? [];
      if (name === undefined || nestedTokens.length > 0 || !typeKeywords.has(keyword)) continue;
      const text = getOwnField(values, name);
      if (typeof text !== 'string' || !nonStringLiteral.test(text)) continue;
      setOwnField(values, name, parseStored(text));
      convertedCount += 1;
    }
    if (convertedCount === 0 || errors.length < maxErrors) return values;
  }
}

/** Replaces each string with the stored number, boolean or null that has the same text. */
export function withTypesOf(texts: JsonObject, stored: JsonValue): JsonObject {
  const typedValues: Record<string, JsonValue> = {};
  for (const name of Object.keys(texts)) {
    const text = getOwnField(texts, name) ?? null;
    const storedValue = isJsonObject(stored) ? getOwnField(stored, name) : undefined;
    setOwnField(
      typedValues,
      name,
      storedValue !== undefined && scalarToString(storedValue) === text ? storedValue : text,
    );
  }
  return typedValues;
}

/**
 * Types the values of a .env or .properties file that has no schema yet. A value becomes a number or a boolean only if
 * it prints back the same, so `007`, `1.10` and `True` remain strings.
 */
export function guessTypes(texts: JsonValue): JsonValue {
  if (!isJsonObject(texts)) return texts;
  const values: Record<string, JsonValue> = {};
  for (const [name, text] of Object.entries(texts))
    setOwnField(values, name, typeof text === 'string' ? guessType(text) : text);
  return values;
}

export const guessType = (text: string): JsonValue => (printsBackTheSame(text) ? parseStored(text) : text);

const printsBackTheSame = (text: string): boolean =>
  text === 'true' ||
  text === 'false' ||
  (/^-?\d+(?:\.\d+)?$/.test(text) &&
    String(Number(text)) === text &&
    Math.abs(Number(text)) <= Number.MAX_SAFE_INTEGER);
