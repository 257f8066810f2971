import { type JsonValue, pointerOf, tokensOf } from '@config-guardian/values';
import { typeBySchema } from '@config-guardian/values/formats';
import type { ApiSchemas } from '../../api/api-schemas';
import type { Api } from '../../api/api';

/** Where in a config the values will be written: the whole content or a part of it. */
export interface ValueDestination {
  readonly tokens: readonly string[];
  /** The current value at this path. */
  readonly current: JsonValue | undefined;
  /** Returns the config's content with `value` at this path. */
  readonly contentWith: (value: JsonValue) => JsonValue;
}

/** Types the values of a .env or .properties file by the schema that applies at their destination. */
export const inferTypes = (
  api: Api,
  schemaId: string,
  input: JsonValue,
  { tokens, current, contentWith }: ValueDestination,
): Promise<JsonValue> =>
  typeBySchema(input, current, async (values) => {
    const content = contentWith(values);
    const { errors } = await api.check<ApiSchemas['VerdictDto']>(`/v1/schemas/${schemaId}/validate`, { content });
    return errors.map(({ pointer, keyword }) => {
      const [, ...path] = tokensOf(pointer) ?? [];
      // In a pointer, "-" means the position after the last item.
      const isAtDestination = tokens.every((token, depth) => token === path[depth] || token === '-');
      return { keyword, pointer: isAtDestination ? pointerOf(path.slice(tokens.length)) : '' };
    });
  });

/** Returns a destination that is the config's whole content. */
export const wholeContent = (current: JsonValue | undefined): ValueDestination => ({
  tokens: [],
  current,
  contentWith: (value) => value,
});
