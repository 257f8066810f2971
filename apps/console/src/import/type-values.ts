import { getOwnField, isJsonObject, jsonText, parseStored, setOwnField, tokensOf } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import type { ContentCheck } from '../api/content-check';

const typeKeywords: ReadonlySet<string> = new Set(['type', 'enum', 'const', 'anyOf', 'oneOf']);
const literal = /^(?:-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null)$/;

function parseValues(json: string): Record<string, JsonValue> {
  const value = parseStored(json);
  return isJsonObject(value) ? { ...value } : {};
}

/**
 * Types the strings of a .properties file. A value that the config already has keeps its type. For the others,
 * validation errors show where the schema expects a number, boolean or null.
 */
export async function typeBySchema(json: string, check: ContentCheck, currentJson = '{}'): Promise<string> {
  const [values, current] = [parseValues(json), parseValues(currentJson)];
  const convert = (name: string): boolean => {
    const text = getOwnField(values, name);
    if (typeof text !== 'string' || !literal.test(text)) return false;
    setOwnField(values, name, parseStored(text));
    return true;
  };
  for (const [name, value] of Object.entries(current)) if (getOwnField(values, name) === jsonText(value)) convert(name);
  // A validation reports a limited number of errors, so repeat it until nothing more converts.
  for (;;) {
    const errors = await check(jsonText(values), new AbortController().signal);
    const converted = errors.filter(
      ({ pointer, keyword }) => typeKeywords.has(keyword) && convert(tokensOf(pointer)?.[0] ?? ''),
    );
    if (converted.length === 0) return jsonText(values);
  }
}

const printsBackTheSame = (text: string): boolean =>
  /^(?:true|false)$/.test(text) ||
  (/^-?\d+(?:\.\d+)?$/.test(text) &&
    String(Number(text)) === text &&
    Math.abs(Number(text)) <= Number.MAX_SAFE_INTEGER);

/** Types the strings without a schema. `007`, `1.10` and `True` remain strings, because they would not print back. */
export function guessTypes(json: string): string {
  const values = parseValues(json);
  for (const [name, text] of Object.entries(values))
    if (typeof text === 'string' && printsBackTheSame(text)) setOwnField(values, name, parseStored(text));
  return jsonText(values);
}
