import { queryOptions } from '@tanstack/react-query';
import { api, dataOf } from './client';

type ResolveName = (name: string | null) => void;

/** Who is asked for next. A list names many people at once, so that they are asked for together. */
let asked = new Map<string, ResolveName[]>();
const atOnce = 100;

async function answer(all: ReadonlyMap<string, readonly ResolveName[]>): Promise<void> {
  const ids = [...all.keys()];
  for (let from = 0; from < ids.length; from += atOnce) {
    const some = ids.slice(from, from + atOnce);
    // Without an answer, people are shown by their addresses as before.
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

/** What the company's account calls a user; null if it says nothing that the reader may know. */
export const accountName = (userId: string) =>
  queryOptions({ queryKey: ['person', userId], staleTime: 10 * 60_000, queryFn: () => ask(userId) });
