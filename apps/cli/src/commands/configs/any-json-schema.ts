import { anyJsonSchemaId } from '@config-guardian/values';
import type { Api } from '../../api/api';
import { ApiError } from '../../api/api-error';
import type { ApiSchemas } from '../../api/api-schemas';

/** Returns the name of the built-in schema. It does not exist until a project has let its editors create configs. */
export async function findAnyJsonSchemaName(api: Api): Promise<string | undefined> {
  try {
    return (await api.get<ApiSchemas['SchemaDto']>(`/v1/schemas/${anyJsonSchemaId}`)).name;
  } catch (error) {
    if (error instanceof ApiError && error.code === 'schema-not-found') return undefined;
    throw error;
  }
}

/** Returns a sentence that offers the built-in schema, with a leading space, or '' if that schema does not exist. */
export async function offerAnyJsonSchema(api: Api): Promise<string> {
  const name = await findAnyJsonSchemaName(api);
  return name === undefined ? '' : ` The built-in schema ${name} allows any content.`;
}
