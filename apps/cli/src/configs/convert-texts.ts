import { isJsonObject, member, parseStored, setMember, tokensOf } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import type { Api } from '../api/api';
import { withTypesOf } from '../files/env-file';

interface Verdict {
  readonly errors: readonly { readonly pointer: string; readonly keyword: string }[];
}

/** Where the values will be written: the whole content or a part of it. */
export interface Target {
  readonly tokens: readonly string[];
  /** The current value at this path. */
  readonly held: JsonValue | undefined;
  readonly contentWith: (value: JsonValue) => JsonValue;
}

const aboutTypes: ReadonlySet<string> = new Set(['type', 'enum', 'const', 'anyOf', 'oneOf']);
const notText = /^(?:-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null)$/;
/** A validation returns at most this many errors. */
const mostErrors = 100;

/**
 * Infers the types of values from a .env file, where everything is a string. A field that already exists keeps its
 * type. For the others, validation errors show where the schema expects a number, boolean or null.
 */
export async function convertTexts(
  api: Api,
  schemaId: string,
  given: JsonValue,
  { tokens, held, contentWith }: Target,
): Promise<JsonValue> {
  if (!isJsonObject(given)) return given;
  const typed: Record<string, JsonValue> = { ...withTypesOf(given, held ?? null) };
  for (;;) {
    const content = contentWith(typed);
    const { errors } = await api.check<Verdict>(`/v1/schemas/${schemaId}/validate`, { content });
    let found = 0;
    for (const { pointer, keyword } of errors) {
      const [, ...place] = tokensOf(pointer) ?? [];
      // In a pointer, "-" means the position after the last item.
      const isWithin = tokens.every((token, depth) => token === place[depth] || token === '-');
      const [name = '', ...deeper] = place.slice(tokens.length);
      const text = member(typed, name);
      if (!isWithin || deeper.length > 0 || !aboutTypes.has(keyword)) continue;
      if (typeof text !== 'string' || !notText.test(text)) continue;
      setMember(typed, name, parseStored(text));
      found += 1;
    }
    if (found === 0 || errors.length < mostErrors) return typed;
  }
}

/** Targets the whole content. */
export const wholeContent = (held: JsonValue | undefined): Target => ({
  ...{ tokens: [], held },
  contentWith: (value) => value,
});
