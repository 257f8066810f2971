import {
  findSecretReferences,
  isJsonObject,
  isSameJsonValue,
  pointerOf,
  isSecretOrTemplate,
} from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import { typeKeywords, withTypesOf } from '@config-guardian/values/formats';
import type { ApiSchemas } from '../../api/api-schemas';
import type { Context } from '../shared/command';
import type { FileValue } from '../../files/file-formats';
import type { ValueDestination } from './infer-types';
import { inferTypes } from './infer-types';
import type { InputValue } from './read-value';

/**
 * Returns the value to store, typed by the schema. Release 0.3.0 guessed the format of text, TOML and .properties
 * files. Pipelines that rely on that keep their result wherever the schema or the current value shows that they do.
 */
export async function chooseReading(
  { api, out }: Pick<Context, 'api' | 'out'>,
  schemaId: string,
  input: InputValue,
  destination: ValueDestination,
): Promise<JsonValue> {
  const typed = async ({ value, isUntyped }: FileValue): Promise<JsonValue> =>
    isUntyped ? inferTypes(api, schemaId, value, destination) : value;
  const value = await typed(input);
  if (!input.legacy) return value;
  // Text must never become a template because of its content.
  if (typeof value === 'string' && [...findSecretReferences(input.legacy.value)].some((site) => site.isInTemplate))
    return value;
  const legacy = await typed(input.legacy);
  if (isSameJsonValue(value, legacy)) return value;

  const errorsOf = async (candidate: JsonValue) => {
    const content = destination.contentWith(candidate);
    return (await api.check<ApiSchemas['VerdictDto']>(`/v1/schemas/${schemaId}/validate`, { content })).errors;
  };
  const hasAllowedType = async (candidate: JsonValue): Promise<boolean> =>
    !(await errorsOf(candidate)).some(
      ({ pointer, keyword }) => typeKeywords.has(keyword) && isAtDestination(pointer, destination),
    );

  if (typeof value !== 'string') {
    // A .properties file with `port: 8080` was read as YAML, which gave the same values with their types.
    const differsOnlyInTypes =
      input.isUntyped &&
      !input.legacy.isUntyped &&
      isJsonObject(input.value) &&
      isSameJsonValue(withTypesOf(input.value, legacy), legacy);
    const prefersLegacy = differsOnlyInTypes || (await errorsOf(value)).length > 0;
    return prefersLegacy && (await errorsOf(legacy)).length === 0 ? legacy : value;
  }

  const keepsLegacy =
    !(await hasAllowedType(value)) ||
    ((await expectsValues(api, schemaId, legacy, destination)) && (await hasAllowedType(legacy)));
  if (keepsLegacy)
    out.message('Read the file as a value, to match the config or its schema. For its exact text, add --format text.');
  else if (destination.current === undefined && isJsonObject(legacy))
    out.message(`Read the file as text. For its values, add --format ${input.legacy.isUntyped ? 'env' : 'yaml'}.`);
  return keepsLegacy ? legacy : value;
}

/** In a pointer, "-" means the position after the last item. */
function isAtDestination(pointer: string, { tokens }: ValueDestination): boolean {
  const isAppended = tokens.at(-1) === '-';
  return (isAppended ? pointer.replace(/\/\d+$/, '/-') : pointer) === pointerOf(['content', ...tokens]);
}

/** Whether the destination is meant for values, although its schema may allow a string too. */
async function expectsValues(
  api: Context['api'],
  schemaId: string,
  legacy: JsonValue,
  { tokens, current }: ValueDestination,
): Promise<boolean> {
  if (typeof current === 'string') return typeof legacy === 'string' && !current.includes('\n');
  if (current !== undefined) return !isSecretOrTemplate(current);
  if (tokens.length > 0 || !isJsonObject(legacy)) return false;
  // Schemas often list their properties and leave out `"type": "object"`.
  const { content } = await api.get<ApiSchemas['SchemaDto']>(`/v1/schemas/${schemaId}`);
  return isJsonObject(content) && 'properties' in content;
}
