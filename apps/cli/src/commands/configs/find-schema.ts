import type { ApiSchemas } from '../../api/api-schemas';
import type { Api } from '../../api/api';
import { isId } from '../../api/api';
import { abortCommand } from '../../terminal/command-error';

type Schema = ApiSchemas['SchemaDto'];

/** Resolves a schema name or ID to its ID. */
export async function findSchema(api: Api, nameOrId: string): Promise<string> {
  if (isId(nameOrId)) return nameOrId;
  const similarSchemas = await api.list<Schema>('/v1/schemas', { q: nameOrId });
  const schema = similarSchemas.find(({ name }) => name === nameOrId);
  if (schema) return schema.id;
  return abortCommand('failed', `Schema "${nameOrId}" was not found. ${await describeSchemas(api, similarSchemas)}`);
}

/** Lists the available schemas for an error message. */
export const describeAvailableSchemas = (api: Api): Promise<string> => describeSchemas(api, []);

async function describeSchemas(api: Api, similarSchemas: readonly Schema[]): Promise<string> {
  const { items } = await api.get<ApiSchemas['PageOfSchemaDto']>('/v1/schemas', { limit: 20 });
  const names = (similarSchemas.length > 0 ? similarSchemas : items).slice(0, 20).map(({ name }) => `"${name}"`);
  if (names.length === 0)
    return `No schemas exist yet. An administrator can add one with cg schema create or in the console at ${api.url}`;
  return `Available schemas: ${names.join(', ')}.`;
}

/** Maps schema IDs to names. */
export async function fetchSchemaNames(api: Api, ids: Iterable<string>): Promise<ReadonlyMap<string, string>> {
  const names = new Map<string, string>();
  for (const id of new Set(ids)) names.set(id, (await api.get<Schema>(`/v1/schemas/${id}`)).name);
  return names;
}
