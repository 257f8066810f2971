import { queryOptions } from '@tanstack/react-query';
import { api, dataOf } from './client';
import { expensive } from './freshness';

const batchSize = 100;

/** A list shows many users, so the lookups of one render share a request. */
function createNameQuery(path: '/v1/people' | '/v1/deleted-users') {
  const startBatch = () => {
    const ids: string[] = [];
    const response = new Promise((resolve) => setTimeout(resolve)).then(() => {
      batch = undefined;
      // If the lookup fails, the caller shows its fallback.
      return dataOf(api.GET(path, { params: { query: { ids: ids.join() } } })).catch(() => undefined);
    });
    return { ids, response };
  };
  let batch: ReturnType<typeof startBatch> | undefined;
  const lookUp = async (userId: string): Promise<string | null> => {
    if (!batch || batch.ids.length === batchSize) batch = startBatch();
    batch.ids.push(userId);
    return (await batch.response)?.items.find(({ id }) => id === userId)?.name ?? null;
  };
  return (userId: string) =>
    queryOptions({
      queryKey: ['person', userId, path],
      staleTime: 10 * 60_000,
      ...expensive,
      queryFn: () => lookUp(userId),
    });
}

/** A user's display name from the identity provider, or null if there is none that the caller may see. */
export const displayNameQuery = createNameQuery('/v1/people');

/** The name of a deleted user, or null if it was erased. */
export const deletedUserNameQuery = createNameQuery('/v1/deleted-users');
