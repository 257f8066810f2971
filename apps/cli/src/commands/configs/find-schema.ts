import type { ApiSchemas } from '../../api/api-schemas';
import { type Api, isId } from '../../api/api';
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

/** Searching for a few names is faster than listing all schemas, which includes their contents. */
const maxSearches = 5;

/** Like `findSchema`, for any number of names. */
export function createSchemaLookup(api: Api): (nameOrId: string) => Promise<string> {
  const idsByName = new Map<string, string>();
  let hasListedAll = false;
  return async (nameOrId) => {
    if (isId(nameOrId)) return nameOrId;
    if (!idsByName.has(nameOrId) && idsByName.size >= maxSearches && !hasListedAll) {
      for (const { name, id } of await api.list<Schema>('/v1/schemas')) idsByName.set(name, id);
      hasListedAll = true;
    }
    const id = idsByName.get(nameOrId) ?? (await findSchema(api, nameOrId));
    idsByName.set(nameOrId, id);
    return id;
  };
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
