import { queryOptions } from '@tanstack/react-query';
import { api, dataOf } from './client';

type ResolveName = (name: string | null) => void;

/** Pending lookups by user ID. A list shows many users, so their lookups are batched. */
let asked = new Map<string, ResolveName[]>();
const atOnce = 100;

async function answer(all: ReadonlyMap<string, readonly ResolveName[]>): Promise<void> {
  const ids = [...all.keys()];
  for (let from = 0; from < ids.length; from += atOnce) {
    const some = ids.slice(from, from + atOnce);
    // If the lookup fails, users are shown by email address.
    const found = await dataOf(api.GET('/v1/people', { params: { query: { ids: some.join() } } })).catch(
      () => undefined,
    );
    const names = new Map(found?.items.map(({ id, name }) => [id, name]));
    for (const id of some) for (const resolveName of all.get(id) ?? []) resolveName(names.get(id) ?? null);
  }
}

function ask(userId: string): Promise<string | null> {
  return new Promise((resolve) => {
    if (asked.size === 0)
      setTimeout(() => {
        const all = asked;
        asked = new Map();
        void answer(all);
      });
    asked.set(userId, [...(asked.get(userId) ?? []), resolve]);
  });
}

/** A user's display name from the identity provider, or null if there is none that the caller may see. */
export const accountName = (userId: string) =>
  queryOptions({ queryKey: ['person', userId], staleTime: 10 * 60_000, queryFn: () => ask(userId) });
