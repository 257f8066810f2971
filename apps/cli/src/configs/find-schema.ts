import type { Api } from '../api/api';
import { isId } from '../api/api';
import { stop } from '../command-line/stopped';

interface Schema {
  readonly id: string;
  readonly name: string;
}

/** Resolves a schema name or ID to its ID. */
export async function findSchema(api: Api, given: string): Promise<string> {
  if (isId(given)) return given;
  const alike = await api.list<Schema>('/v1/schemas', { q: given });
  const found = alike.find(({ name }) => name === given);
  if (found) return found.id;
  return stop('failed', `Schema "${given}" was not found. ${await describeSchemas(api, alike)}`);
}

/** Lists the available schemas for an error message. */
export const listSchemas = (api: Api): Promise<string> => describeSchemas(api, []);

async function describeSchemas(api: Api, alike: readonly Schema[]): Promise<string> {
  const { items } = await api.get<{ items: readonly Schema[] }>('/v1/schemas', { limit: 20 });
  const names = (alike.length > 0 ? alike : items).slice(0, 20).map(({ name }) => `"${name}"`);
  if (names.length === 0)
    return `No schemas exist yet. An administrator can add one with cg schema create or in the console at ${api.url}`;
  return `Available schemas: ${names.join(', ')}.`;
}

/** Maps schema IDs to names. */
export async function namesOfSchemas(api: Api, ids: Iterable<string>): Promise<ReadonlyMap<string, string>> {
  const names = new Map<string, string>();
  for (const id of new Set(ids)) names.set(id, (await api.get<Schema>(`/v1/schemas/${id}`)).name);
  return names;
}
