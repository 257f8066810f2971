import type { Administrator } from '../clients/administrator';

interface Revision {
  readonly version: number;
  readonly content: unknown;
  readonly modIndex: number;
}

export interface ActivityEntry {
  readonly index: number;
  readonly changesetId: string | null;
  readonly isUndone: boolean;
  readonly items: readonly { readonly key: string; readonly version: number }[];
}

async function readAllPages<Item>(admin: Administrator, path: string): Promise<readonly Item[]> {
  const all: Item[] = [];
  for (let cursor = ''; ;) {
    const { items, nextCursor } = await admin.do('GET', `${path}${cursor}`);
    all.push(...(items as readonly Item[]));
    if (typeof nextCursor !== 'string') return all;
    cursor = `&cursor=${encodeURIComponent(nextCursor)}`;
  }
}

/** Returns the project's activity, newest first. */
export const readActivity = (admin: Administrator, projectId: string): Promise<readonly ActivityEntry[]> =>
  readAllPages(admin, `/v1/activity?projectId=${projectId}&limit=50`);

/** Returns the content of each version of each config, oldest first. Checks that the activity lists each version once. */
export async function readHistories(
  admin: Administrator,
  projectId: string,
  keys: readonly string[],
): Promise<Record<string, readonly unknown[]>> {
  const listed = (await readActivity(admin, projectId))
    .toReversed()
    .flatMap(({ index, items }) => items.map(({ key, version }) => ({ key, version, index })));
  const histories: Record<string, readonly unknown[]> = {};
  for (const key of keys) {
    const path = `/v1/projects/${projectId}/configs/${key}/revisions?limit=200`;
    const revisions = (await readAllPages<Revision>(admin, path)).toReversed();
    expect(listed.filter((item) => item.key === key)).toEqual(
      revisions.map(({ version, modIndex }) => ({ key, version, index: modIndex })),
    );
    histories[key] = revisions.map(({ content }) => content);
  }
  return histories;
}

/** Returns the types of a change request's events, oldest first. */
export async function readEvents(admin: Administrator, id: string): Promise<readonly string[]> {
  const { events } = await admin.do('GET', `/v1/requests/${id}`);
  return (events as readonly { readonly type: string }[]).map(({ type }) => type);
}
