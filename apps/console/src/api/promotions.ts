import { api, type ApiSchemas, dataOf } from './client';
import type { AcceptQuery, IdempotencyHeader } from './retry-write';

export const promote = (
  projectId: string,
  body: ApiSchemas['PromoteDto'],
  header?: IdempotencyHeader,
  query?: AcceptQuery,
) => dataOf(api.POST('/v1/projects/{projectId}/promotions', { params: { path: { projectId }, header, query }, body }));

export async function previewPromotion(projectId: string, body: ApiSchemas['PromoteDto']) {
  const { changesets, ...report } = await promote(projectId, { ...body, dryRun: true });
  return { ...report, items: changesets.flatMap((changeset) => ('id' in changeset ? [] : changeset.items)) };
}
