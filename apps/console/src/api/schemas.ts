import { type ApiSchemas, api, dataOf } from './client';
import { fetchAllPages } from './queries';
import type { IdempotencyHeader } from './retry-write';

/** Bypasses the query cache, because callers decide from the result whether a name is free. */
export const searchSchemas = (q: string): Promise<readonly ApiSchemas['SchemaDto'][]> =>
  fetchAllPages((cursor) => dataOf(api.GET('/v1/schemas', { params: { query: { q, limit: 200, cursor } } })));

export const createSchema = (body: ApiSchemas['CreateSchemaDto'], header: IdempotencyHeader) =>
  dataOf(api.POST('/v1/schemas', { params: { header }, body }));

export const updateSchema = (schemaId: string, body: ApiSchemas['UpdateSchemaDto'], header: IdempotencyHeader) =>
  dataOf(api.PUT('/v1/schemas/{schemaId}', { params: { path: { schemaId }, header }, body }));
