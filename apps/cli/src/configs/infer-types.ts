import { isJsonObject, getOwnField, parseStored, setOwnField, tokensOf } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import type { ApiSchemas } from '../api/api-schemas';
import type { Api } from '../api/api';
import { withTypesOf } from '../files/env-file';

/** Where in a config the values will be written: the whole content or a part of it. */
export interface ValueDestination {
  readonly tokens: readonly string[];
  /** The current value at this path. */
  readonly current: JsonValue | undefined;
  /** Returns the config's content with `value` at this path. */
  readonly contentWith: (value: JsonValue) => JsonValue;
}

export const typeKeywords: ReadonlySet<string> = new Set(['type', 'enum', 'const', 'anyOf', 'oneOf']);
const nonStringLiteral = /^(?:-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null)$/;
/** A validation returns at most this many errors. */
const maxErrors = 100;

/**
 * Infers the types of values from a .env or .properties file, where everything is a string. A field that already exists keeps its
 * type. For new fields, validation errors show where the schema expects a number, boolean or null.
 */
export async function inferTypes(
  api: Api,
  schemaId: string,
  input: JsonValue,
  { tokens, current, contentWith }: ValueDestination,
): Promise<JsonValue> {
  if (!isJsonObject(input)) return input;
  const typedValues: Record<string, JsonValue> = { ...withTypesOf(input, current ?? null) };
  for (;;) {
    const content = contentWith(typedValues);
    const { errors } = await api.check<ApiSchemas['VerdictDto']>(`/v1/schemas/${schemaId}/validate`, { content });
    let convertedCount = 0;
    for (const { pointer, keyword } of errors) {
      const [, ...path] = tokensOf(pointer) ?? [];
      // In a pointer, "-" means the position after the last item.
      const isAtDestination = tokens.every((token, depth) => token === path[depth] || token === '-');
      const [name = '', ...nestedTokens] = path.slice(tokens.length);
      const text = getOwnField(typedValues, name);
      if (!isAtDestination || nestedTokens.length > 0 || !typeKeywords.has(keyword)) continue;
      if (typeof text !== 'string' || !nonStringLiteral.test(text)) continue;
      setOwnField(typedValues, name, parseStored(text));
      convertedCount += 1;
    }
    if (convertedCount === 0 || errors.length < maxErrors) return typedValues;
  }
}

/** Returns a destination that is the config's whole content. */
export const wholeContent = (current: JsonValue | undefined): ValueDestination => ({
  tokens: [],
  current,
  contentWith: (value) => value,
});
