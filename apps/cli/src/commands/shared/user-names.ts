import type { Api } from '../../api/api';
import type { ApiSchemas } from '../../api/api-schemas';

/** A user's ID and name in a response. The ID is null for the system, and the name is null for a deleted user too. */
type UserFields = readonly [id: string | null | undefined, name: string | null | undefined];

const batchSize = 100;

/** Returns a function that names the user of an item, or returns null for the system. Deleted users are looked up. */
export async function loadUserNames<Item>(
  api: Api,
  items: readonly Item[],
  userOf: (item: Item) => UserFields,
): Promise<(item: Item) => string | null> {
  const ids = [...new Set(items.map(userOf).flatMap(([id, name]) => (id && name === null ? id : [])))];
  const labels = new Map(ids.map((id) => [id, 'a deleted user']));
  for (let start = 0; start < ids.length; start += batchSize) {
    const found = await api.get<ApiSchemas['DeletedUserNamesDto']>('/v1/deleted-users', {
      ids: ids.slice(start, start + batchSize).join(),
    });
    for (const { id, name } of found.items) labels.set(id, `${name} (deleted)`);
  }
  return (item) => {
    const [id, name] = userOf(item);
    return name ?? labels.get(id ?? '') ?? null;
  };
}
