// A member of a consumer can follow the rollout of a shared config, but cannot read its change request.
import type { Api, Query } from '../../api/api';
import type { ApiSchemas } from '../../api/api-schemas';
import type { RolloutSummary } from './rollout';

/** Lists rollouts, including those of the shared configs that the projects link. */
export const listWithShared = (api: Api, query: Query): Promise<ApiSchemas['PageOfRolloutSummaryDto']> =>
  api.get('/v1/rollouts', { ...query, shared: true });

/** Searches the latest rollouts for one that you see only as a member of a consumer. */
export async function findLinkedRollout(api: Api, idOrPrefix: string): Promise<RolloutSummary | undefined> {
  const { items } = await listWithShared(api, { limit: 200 });
  const prefix = idOrPrefix.toLowerCase();
  const matches = items.filter(({ requestId, owner }) => owner !== undefined && requestId.startsWith(prefix));
  return matches.length === 1 && prefix !== '' ? matches[0] : undefined;
}
