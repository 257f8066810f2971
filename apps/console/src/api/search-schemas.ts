import { type ApiSchemas, api, dataOf } from './client';
import { fetchAllPages } from './queries';

/** Bypasses the query cache, because callers decide from the result whether a name is free. */
export const searchSchemas = (q: string): Promise<readonly ApiSchemas['SchemaDto'][]> =>
  fetchAllPages((cursor) => dataOf(api.GET('/v1/schemas', { params: { query: { q, limit: 200, cursor } } })));
