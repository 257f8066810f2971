import { isJsonObject, isSecretOrTemplate, type JsonValue } from '@config-guardian/values';
import type { Api } from '../../api/api';
import type { ApiSchemas } from '../../api/api-schemas';
import { abortCommand } from '../../terminal/command-error';
import { inferTypes, type ValueDestination } from './infer-types';
import type { InputValue } from './read-value';

/** Returns the input, typed by the schema. A file's name alone never makes text of a config that holds values. */
export async function toStoredValue(
  api: Api,
  schemaId: string,
  { value, isUntyped, isImpliedText }: InputValue,
  destination: ValueDestination,
): Promise<JsonValue> {
  if (isUntyped) return inferTypes(api, schemaId, value, destination);
  if (isImpliedText && typeof value === 'string' && (await expectsValue(api, schemaId, value, destination)))
    abortCommand('failed', [
      "Nothing was changed. The file's name implies text, but the config or its schema has a value here.",
      'Add --format env, json or yaml to read the file as a value, or --format text to store it byte for byte.',
    ]);
  return value;
}

async function expectsValue(api: Api, schemaId: string, text: string, destination: ValueDestination): Promise<boolean> {
  const { tokens, current, contentWith } = destination;
  // A line break would end up in a string such as a version or a host name.
  if (typeof current === 'string') return /^.+$/.test(current) && /^.+\r?\n$/.test(text);
  if (current !== undefined && current !== null) return !isSecretOrTemplate(current);
  const schemaPath = `/v1/schemas/${schemaId}`;
  const { errors } = await api.check<ApiSchemas['VerdictDto']>(`${schemaPath}/validate`, {
    content: contentWith(text),
  });
  if (errors.some(({ keyword }) => keyword === 'type')) return true;
  if (tokens.length > 0) return false;
  // Schemas often list their properties and leave out `"type": "object"`.
  const { content } = await api.get<ApiSchemas['SchemaDto']>(schemaPath);
  return isJsonObject(content) && 'properties' in content;
}
