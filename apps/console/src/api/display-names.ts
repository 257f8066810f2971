import { queryOptions } from '@tanstack/react-query';
import { api, dataOf } from './client';

type ResolveName = (name: string | null) => void;

/** Pending lookups by user ID. A list shows many users, so their lookups are batched. */
let pending = new Map<string, ResolveName[]>();
const batchSize = 100;

async function resolveBatch(lookups: ReadonlyMap<string, readonly ResolveName[]>): Promise<void> {
  const ids = [...lookups.keys()];
  for (let from = 0; from < ids.length; from += batchSize) {
    const batch = ids.slice(from, from + batchSize);
    // If the lookup fails, users are shown by email address.
    const people = await dataOf(api.GET('/v1/people', { params: { query: { ids: batch.join() } } })).catch(
      () => undefined,
    );
    const names = new Map(people?.items.map(({ id, name }) => [id, name]));
    for (const id of batch) for (const resolveName of lookups.get(id) ?? []) resolveName(names.get(id) ?? null);
  }
}

function lookUpName(userId: string): Promise<string | null> {
  return new Promise((resolve) => {
    if (pending.size === 0)
      setTimeout(() => {
        const lookups = pending;
        pending = new Map();
        void resolveBatch(lookups);
      });
    pending.set(userId, [...(pending.get(userId) ?? []), resolve]);
  });
}

/** A user's display name from the identity provider, or null if there is none that the caller may see. */
export const displayNameQuery = (userId: string) =>
  queryOptions({ queryKey: ['person', userId], staleTime: 10 * 60_000, queryFn: () => lookUpName(userId) });
