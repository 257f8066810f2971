import { isJsonObject, getOwnField, parseStored, setOwnField, tokensOf } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import type { ApiSchemas } from '../api/api-schemas';
import type { Api } from '../api/api';
import { withTypesOf } from '../files/env-file';

/** Where the values will be written: the whole content or a part of it. */
export interface Target {
  readonly tokens: readonly string[];
  /** The current value at this path. */
  readonly current: JsonValue | undefined;
  readonly contentWith: (value: JsonValue) => JsonValue;
}

const typeKeywords: ReadonlySet<string> = new Set(['type', 'enum', 'const', 'anyOf', 'oneOf']);
const nonStringLiteral = /^(?:-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null)$/;
/** A validation returns at most this many errors. */
const maxErrors = 100;

/**
 * Infers the types of values from a .env file, where everything is a string. A field that already exists keeps its
 * type. For the others, validation errors show where the schema expects a number, boolean or null.
 */
export async function inferTypes(
  api: Api,
  schemaId: string,
  input: JsonValue,
  { tokens, current, contentWith }: Target,
): Promise<JsonValue> {
  if (!isJsonObject(input)) return input;
  const typed: Record<string, JsonValue> = { ...withTypesOf(input, current ?? null) };
  for (;;) {
    const content = contentWith(typed);
    const { errors } = await api.check<ApiSchemas['VerdictDto']>(`/v1/schemas/${schemaId}/validate`, { content });
    let converted = 0;
    for (const { pointer, keyword } of errors) {
      const [, ...path] = tokensOf(pointer) ?? [];
      // In a pointer, "-" means the position after the last item.
      const isWithin = tokens.every((token, depth) => token === path[depth] || token === '-');
      const [name = '', ...deeper] = path.slice(tokens.length);
      const text = getOwnField(typed, name);
      if (!isWithin || deeper.length > 0 || !typeKeywords.has(keyword)) continue;
      if (typeof text !== 'string' || !nonStringLiteral.test(text)) continue;
      setOwnField(typed, name, parseStored(text));
      converted += 1;
    }
    if (converted === 0 || errors.length < maxErrors) return typed;
  }
}

/** Targets the whole content. */
export const wholeContent = (current: JsonValue | undefined): Target => ({
  tokens: [],
  current,
  contentWith: (value) => value,
});
